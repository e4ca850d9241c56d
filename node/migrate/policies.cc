#include "node/migrate/policies.h"

#include <algorithm>

#include "crdt/base/duration.h"
#include "slack/domain/oncall/entries/policy.h"

namespace node::migrate {

using nlohmann::json;
using std::chrono::seconds;

void PolicyDraft::notify(seconds at, Section section, const std::string& id, std::size_t turns) {
  const std::string name = account_.need(section, id, entry_);
  if (!name.empty()) notify_named(at, section, name, turns);
}

void PolicyDraft::notify_named(seconds at, Section section, const std::string& name,
                               std::size_t turns) {
  const char* key = section == Section::kPeople  ? "person"
                    : section == Section::kTeams ? "team"
                                                 : "schedule";
  const json target{{key, name}};
  json& list = targets_[{at, turns}];
  if (std::count(list.begin(), list.end(), target) == 0) list.push_back(target);
}

void PolicyDraft::notify_next(seconds at, const std::string& schedule_id) {
  const std::string name = account_.need(Section::kSchedules, schedule_id, entry_);
  if (!name.empty()) targets_[{at, 0}].push_back({{"next", name}});
}

std::string PolicyDraft::delay_text(seconds delay) {
  const seconds kept = std::clamp<seconds>(delay, seconds(1), std::chrono::days(1));
  if (kept != delay) {
    entry_.note("A wait is from 1s to 24h, so " + crdt::compact_duration(delay) + " became " +
                crdt::compact_duration(kept) + ". Check the steps.");
  }
  return crdt::compact_duration(kept);
}

void PolicyDraft::put(seconds end, std::int64_t repeat, const std::string& team_id) {
  if (targets_.empty())
    return entry_.note("It is left out, because it notifies nobody. Add it by hand if it should.");
  json value = json::object();
  account_.set_owner(value, team_id);
  const seconds first = targets_.begin()->first.first;
  if (first > seconds(0)) value["delay"] = delay_text(first);
  // Each further round begins with the first wait too.
  if (repeat > 0) end += first;
  for (auto one = targets_.begin(); one != targets_.end(); ++one) {
    const auto [at, turns] = one->first;
    const bool is_last = std::next(one) == targets_.end();
    json step{{"notify", one->second}};
    if (turns != 0) step["take_turns"] = true;
    if (!is_last || end > at) {
      step["wait"] = delay_text((is_last ? end : std::next(one)->first.first) - at);
    } else if (repeat > 0) {
      entry_.note(
          "It repeats without a pause. Muster waits 5m, unless the last step has a `wait`.");
    }
    value["steps"].push_back(std::move(step));
  }
  if (repeat > slack::oncall::kPolicyRepeatsMax)
    entry_.note(
        "A policy repeats up to 20 times. After that, `safeguards` apply. Set a `fallback`.");
  if (repeat > 0) value["repeat"] = std::min(repeat, slack::oncall::kPolicyRepeatsMax);
  entry_.put(std::move(value));
}

}  // namespace node::migrate
