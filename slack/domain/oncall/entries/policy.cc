#include "slack/domain/oncall/entries/policy.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/ids/person_id.h"
#include "slack/domain/oncall/entries/values.h"

namespace slack::oncall {
namespace {

constexpr std::size_t kPolicyStepsMax = 20;
constexpr std::size_t kStepTargetsMax = 50;

PolicyStep read_policy_step(const ValueReader& item) {
  item.expect_keys({"notify", "take_turns", "wait"});
  PolicyStep step;
  for (const ValueReader& target : item["notify"].items(1, kStepTargetsMax)) {
    target.expect_keys({"next", "pagerduty", "person", "room", "schedule", "team"});
    if (std::ranges::count_if(target.keys(),
                              [&](const std::string& key) { return target[key].present(); }) != 1) {
      target.fail(R"(expected one of "person", "schedule", "team", "room" and "pagerduty", )"
                  R"(or {next: SCHEDULE} for the next person of a rotation)");
    } else if (target["next"].present()) {
      step.schedules.push_back(read_name(target["next"]).append(kNextInRotation));
    } else if (target["pagerduty"].present()) {
      step.people.push_back(PersonId::of_pagerduty_service(read_name(target["pagerduty"])));
    } else if (target["room"].present()) {
      step.people.push_back(PersonId::of_room(read_name(target["room"])));
    } else if (target["team"].present()) {
      step.teams.push_back(read_name(target["team"]));
    } else if (target["person"].present()) {
      step.people.push_back(read_person(target["person"]));
    } else {
      step.schedules.push_back(read_name(target["schedule"]));
    }
  }
  if (item["wait"].present()) step.wait = read_delay(item["wait"], std::chrono::seconds(1));
  step.takes_turns = item["take_turns"].present() && item["take_turns"].boolean();
  return step;
}

}  // namespace

Policy read_policy(const ValueReader& root) {
  root.expect_keys({"ack_timeout", "delay", "name", "repeat", "steps", "team"});
  check_name_and_team(root);
  Policy policy;
  for (const ValueReader& item : root["steps"].items(1, kPolicyStepsMax)) {
    policy.steps.push_back(read_policy_step(item));
  }
  if (root["repeat"].present()) {
    policy.repeat = static_cast<std::size_t>(root["repeat"].integer(0, kPolicyRepeatsMax));
  }
  if (root["ack_timeout"].present()) {
    policy.ack_timeout = read_delay(root["ack_timeout"], std::chrono::seconds(1));
  }
  if (root["delay"].present()) policy.delay = read_delay(root["delay"], std::chrono::seconds(0));
  return policy;
}

}  // namespace slack::oncall
