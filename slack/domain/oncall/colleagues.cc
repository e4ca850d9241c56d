#include "slack/domain/oncall/colleagues.h"

#include <algorithm>
#include <utility>

#include "slack/domain/oncall/entries/zone.h"

namespace slack::oncall {

People colleagues_in(const Schedule& schedule, const PeerView& peer) {
  Schedule rest = schedule;
  std::erase_if(rest.overrides, [&](const Override& one) { return one.end <= peer.now; });
  std::erase_if(rest.layers, [&](const Layer& layer) {
    Zone zone(layer.zone.empty() ? schedule.zone : layer.zone, peer.utc_offset);
    return layer.end && zone.instant(*layer.end) <= peer.now;
  });
  for (Layer& layer : rest.layers) {
    const auto coming = std::ranges::upper_bound(layer.edits, peer.now, {}, &RotationEdit::at);
    if (coming != layer.edits.begin()) layer.participants = std::move(coming[-1].participants);
    layer.edits.erase(layer.edits.begin(), coming);
  }
  People people = rest.people();
  std::erase_if(people, [&](const std::string& user) {
    const auto since = schedule.deactivated.find(user);
    return since != schedule.deactivated.end() && since->second <= peer.now;
  });
  return people;
}

People colleagues_in_rotation(const Schedule& schedule, const PeerView& peer) {
  return colleagues_in(
      {.zone = schedule.zone, .layers = schedule.layers, .deactivated = schedule.deactivated},
      peer);
}

}  // namespace slack::oncall
