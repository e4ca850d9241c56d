#include "tests/node/sequences/rules/world.h"

#include <algorithm>
#include <utility>

namespace tests::sequences {

bool Rota::change(const Event& event) {
  const Person& who = event.who;
  if (deactivated.contains(who) || who == taker) return false;
  if (event.verb == Verb::kGoAway) return away.insert(who).second;
  if (event.verb == Verb::kComeBack) return away.erase(who) > 0;
  if (event.verb == Verb::kLeave) return deactivated.insert(who).second;
  return person_in(kOnCallPlace) != who && std::exchange(taker, who) != who;
}

// Rule 2. The next person who is present takes the place, and the backup moves up. A shift that
// someone takes after entering their absence is theirs.
Person Rota::person_in(const std::string& place, bool counts_absent) const {
  const auto is_missing = [&](const Person& one) {
    return deactivated.contains(one) || (away.contains(one) && !counts_absent && one != taker);
  };
  if (place != kOnCallPlace && place != kBackupPlace) return is_missing(place) ? "" : place;
  std::vector<Person> order = layer;
  std::erase_if(order, is_missing);
  if (!taker.empty() && order.front() != taker) {
    std::erase(order, taker);
    order.front() = taker;
  }
  order.resize(2);
  return order[place == kOnCallPlace ? 0 : 1];
}

Expected& World::expect(const Person& to, Message::Kind kind, const std::string& alert) {
  Message message{now, to, kind, alert};
  // One message can do for two reasons.
  const bool is_first = std::ranges::none_of(expected, [&](const Expected& one) {
    return one.is_required && text_of(one.message) == text_of(message);
  });
  return expected.emplace_back(std::move(message), rule_at(now), is_first);
}

}  // namespace tests::sequences
