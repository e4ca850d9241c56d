#include "node/demo/interpreter/controls.h"

#include <algorithm>
#include <tuple>

#include "crdt/base/duration.h"
#include "node/core/balancer_checks.h"
#include "node/demo/interpreter/peer_admin.h"

namespace node::cli {
namespace {

constexpr std::size_t kHashDigitsShown = 8;
// A peer that has started is ready once it has caught up. One that is cut off can take longer.
constexpr std::chrono::seconds kReadyWithin{3};

std::string side_text(const PeerSet& side) {
  return (side.size() == 1 ? "peer " : "peers ") + numbers_of(side);
}

std::string links_text(const LinkSet& links) {
  return crdt::concat(links.is_one_way ? "from " : "between ", side_text(links.from),
                      links.is_one_way ? " to " : " and ", side_text(links.to));
}

// Says what a line has done.
struct ControlReport {
  const Situation& now;

  std::string operator()(const auto&) const { return {}; }
  std::string operator()(const FinallyLine&) const { return "every fault has ended"; }
  std::string operator()(const CutLine& line) const {
    return "nothing passes " + links_text(line.links);
  }
  std::string operator()(const HealLine& line) const {
    if (!line.links) return "all peers can link again";
    if (line.links->is_one_way) return "traffic passes again " + links_text(*line.links);
    return side_text(line.links->from) + " and " + side_text(line.links->to) + " can link again";
  }
  std::string operator()(const PartitionLine& line) const {
    std::string text;
    for (const PeerSet& side : line.sides)
      text.append(text.empty() ? "" : " and ") += side_text(side);
    return "nothing passes between " + text + (line.sides.size() == 1 ? " and the others" : "");
  }
  std::string operator()(const LatencyLine& line) const {
    return crdt::concat("traffic ", links_text(line.links), " is delayed by ",
                        std::to_string(line.delay.count()), " ms");
  }
  std::string operator()(const PeerLine& line) const {
    if (line.action == PeerAction::kKill) return name_of(line.peer) + " is dead";
    if (line.action == PeerAction::kStop) return name_of(line.peer) + " has stopped";
    return name_of(line.peer) + (line.action == PeerAction::kFreeze ? " is frozen" : " is up");
  }
  std::string operator()(const ClockLine& line) const {
    const std::string subject = "the clock of " + name_of(line.peer) + " is ";
    if (line.ahead.count() == 0) return subject + "right";
    return subject + crdt::compact_duration(abs(line.ahead)) +
           (line.ahead.count() > 0 ? " ahead" : " behind");
  }
  std::string operator()(const DiskLine& line) const {
    return "the disk of " + name_of(line.peer) + (line.is_full ? " is full" : " has room");
  }
  std::string operator()(const OutageLine& line) const {
    return (line.provider == kSlackProvider ? "Slack" : line.provider) +
           (line.down ? " is down" : " is up");
  }
  std::string operator()(const SiteOutageLine& line) const {
    return crdt::concat("the site ", line.name, line.down ? " is down" : " is up", ", with ",
                        side_text(now.sites.at(line.name).peers));
  }
  std::string operator()(const HeartbeatLine& line) const {
    if (line.job == HeartbeatLine::Job::kStops) return line.name + " sends no more beats";
    return line.name + (line.job == HeartbeatLine::Job::kFails ? " reports failures" : " beats") +
           (line.peer == 0 ? "" : ", only to " + name_of(line.peer));
  }
  std::string operator()(const AddPeerLine& line) const {
    return name_of(now.peers) + " has joined through " + name_of(line.peer);
  }
  std::string operator()(const RemovePeerLine& line) const {
    return name_of(line.leaver) + (line.force ? " was removed; changes that only it had are lost"
                                              : " has handed over its data and was removed");
  }
};

std::string draw_running_peer(PeerStatus status, const TextStyle& style) {
  std::ranges::sort(status.peers, {},
                    [](const LinkStatus& link) { return std::pair(link.name.size(), link.name); });
  std::string links;
  for (const LinkStatus& link : status.peers) {
    const bool linked = link.state == "linked";
    links += crdt::concat("  ", link.name, " ",
                          paint(style, linked ? "32" : "31", linked ? "linked" : "down"));
  }
  return paint(style, "32", "up") + "  state " + status.state_hash.substr(0, kHashDigitsShown) +
         links + (status.read_only ? paint(style, "31", "  READ ONLY") : "");
}

}  // namespace

void DemoControls::notice_exits() {
  for (const int peer : now_.running()) {
    if (!backend_.require_running(peer)) now_.peer(peer).condition = PeerCondition::kDown;
  }
}

void DemoControls::choose_peer(DemoLine& line) {
  AddressedLine* to = address_in(line);
  if (to == nullptr || to->peer != 0) return;
  const auto* removal = std::get_if<RemovePeerLine>(&line);
  std::set<std::tuple<bool, bool, std::size_t, bool, int>> ranked;
  for (const int peer : now_.running()) {
    if (removal != nullptr && peer == removal->leaver) continue;
    const auto passes = [&](const char* check) {
      const auto answer = backend_.send(peer, {.method = "GET", .target = check});
      return answer && answer->status == 200;
    };
    std::size_t failed = 0;
    while (failed < kBalancerChecks.size() && !passes(kBalancerChecks.at(failed))) ++failed;
    // An operator would not choose a full disk, although no write has failed there yet.
    const bool is_unfit = is_control_line(line) && now_.peer(peer).is_disk_full;
    ranked.emplace(is_unfit || failed == kBalancerChecks.size(),
                   removal != nullptr && !now_.can_link(peer, removal->leaver),
                   is_control_line(line) ? 0 : failed,
                   failed == 0 && peer <= last_chosen_ && !is_control_line(line), peer);
  }
  if (!ranked.empty()) to->peer = std::get<int>(*ranked.begin());
  if (!is_control_line(line)) last_chosen_ = to->peer;
}

int DemoControls::peer_named_in(const std::string& link) {
  for (const int peer : now_.running()) {
    if (!link.ends_with("&peer=" + configured_name_of(peer))) continue;
    const auto ready = backend_.send(peer, {.method = "GET", .target = "/readyz?for=alerts"});
    if (ready && ready->status == 200) return peer;
  }
  return 0;
}

crdt::Result<std::string> DemoControls::perform(const DemoLine& line) {
  notice_exits();
  const auto next = now_.after(line);
  if (!next) return next.error();
  Done done = backend_.require_support(line);
  if (const auto* removal = std::get_if<RemovePeerLine>(&line); done && removal != nullptr)
    done = backend_.remove(*removal);
  if (const auto* addition = std::get_if<AddPeerLine>(&line); done && addition != nullptr) {
    done = backend_.join(next->peers, addition->peer);
    if (done) now_.peer(++now_.peers).condition = PeerCondition::kDown;
  }
  PeerAction ending = is_line<SiteOutageLine>(line) ? PeerAction::kPowerOff : PeerAction::kKill;
  if (const auto* control = std::get_if<PeerLine>(&line)) ending = control->action;
  if (done) done = change_to(*next, ending);
  if (!done) return done.error();
  now_ = *next;
  return std::visit(ControlReport{now_}, line);
}

// Records each change as it succeeds.
DemoControls::Done DemoControls::change_to(const Situation& next, PeerAction ending) {
  for (int a = 1; a <= next.peers; ++a) {
    for (int b = 1; b < a; ++b) {
      if (now_.link(a, b) == next.link(a, b) && now_.link(b, a) == next.link(b, a)) continue;
      backend_.set_link(a, b, now_.link(a, b) = next.link(a, b), now_.link(b, a) = next.link(b, a));
    }
  }
  for (int peer = 1; peer <= next.peers; ++peer) {
    if (Done changed = change_peer(peer, next.peer(peer), ending); !changed) return changed;
    now_.peer(peer) = next.peer(peer);
  }
  return change_outages(next);
}

DemoControls::Done DemoControls::change_outages(const Situation& next) {
  for (const auto& [name, site] : next.sites) {
    if (now_.sites.contains(name) && now_.sites.at(name) == site) continue;
    if (Done changed = backend_.set_site(name, site); !changed) return changed;
  }
  backend_.with_phones([&](PhoneNetwork& phones) { phones.set_down(next.providers_down); });
  const bool is_slack_down = next.providers_down.contains(kSlackProvider);
  if (now_.providers_down.contains(kSlackProvider) == is_slack_down) return {};
  return backend_.set_slack_down(is_slack_down);
}

DemoControls::Done DemoControls::change_peer(int peer, const PeerSituation& next,
                                             PeerAction ending) {
  const PeerSituation& was = now_.peer(peer);
  Done done;
  if (was.clock_ahead != next.clock_ahead) done = backend_.set_clock(peer, next.clock_ahead);
  if (done && was.is_disk_full != next.is_disk_full)
    done = backend_.set_disk_full(peer, next.is_disk_full);
  if (!done || was.condition == next.condition) return done;
  const bool was_down = was.condition == PeerCondition::kDown;
  if (next.condition == PeerCondition::kUp)
    return backend_.control(peer, was_down ? PeerAction::kStart : PeerAction::kThaw);
  return was_down ? Done() : backend_.control(peer, ending);
}

DemoControls::Done DemoControls::settled(bool& are_ready) {
  notice_exits();
  std::vector<SeenPeer> seen;
  are_ready = true;
  for (int peer = 1; peer <= now_.peers; ++peer) {
    seen.push_back({configured_name_of(peer)});
    if (!now_.require_up(peer)) continue;
    auto status = PeerAdmin{backend_, peer}.status();
    if (!status) return status.error();
    if (!status->read_only) {
      are_ready &= status->ready;
      seen.back().status = std::move(*status);
    } else if (!now_.peer(peer).is_disk_full) {
      return crdt::Error(name_of(peer) + " is read-only");
    }
  }
  return require_settled(seen, [this](int a, int b) { return now_.can_link(a, b); });
}

crdt::Result<void> DemoControls::settle() {
  Done last;
  bool are_ready = false;
  auto reached =
      backend_.await([&] { return (last = settled(are_ready)).has_value(); }, kSettleWithin);
  if (reached && !*reached) return unsettled_after(kSettleWithin, last.error());
  if (reached && !are_ready)
    reached = backend_.await([&] { return settled(are_ready) && are_ready; }, kReadyWithin);
  return reached ? Done() : reached.error();
}

std::string DemoControls::draw_status(const TextStyle& style) {
  std::string out;
  std::optional<std::pair<int, std::string>> first;
  std::string differ;
  int differing = 0;
  for (const int peer : now_.members()) {
    out.append(paint(style, "1", name_of(peer))).append("  ");
    crdt::Result<PeerStatus> status =
        crdt::Error(now_.peer(peer).condition == PeerCondition::kFrozen ? "frozen" : "down");
    if (now_.require_up(peer)) status = PeerAdmin{backend_, peer}.status();
    out.append(status ? draw_running_peer(*status, style)
                      : paint(style, "31", status.error().message)) += '\n';
    if (!status) continue;
    if (!first) first = {peer, status->state_hash};
    if (status->state_hash != first->second)
      differ.append(differing++ == 0 ? "" : ", ") += name_of(peer);
  }
  if (!first) return out + "no peer is running";
  if (differ.empty()) return out + paint(style, "32", "all running peers are equal");
  differ += differing == 1 ? " differs from " : " differ from ";
  return out + paint(style, "33", differ + name_of(first->first));
}

}  // namespace node::cli
