#include "slack/base/ids/person_id.h"

#include "slack/base/ids/slack_id.h"

namespace slack {
namespace {

constexpr std::string_view kTokenActorPrefix = "@";
constexpr std::string_view kPagerDutyPrefix = "@pagerduty/";
constexpr std::string_view kRoomPrefix = "@room/";
// The first letters of Slack's ids.
constexpr std::string_view kUserLetters = "UW";
constexpr std::string_view kUserOrGroupLetters = "UWS";

}  // namespace

PersonId::PersonId(std::string_view spelling) : name_(spelling) {
  if (spelling.starts_with(kPagerDutyPrefix)) {
    kind_ = Kind::kPagerDutyService;
    name_.remove_prefix(kPagerDutyPrefix.size());
  } else if (spelling.starts_with(kRoomPrefix)) {
    kind_ = Kind::kRoom;
    name_.remove_prefix(kRoomPrefix.size());
  } else if (spelling.starts_with(kTokenActorPrefix)) {
    kind_ = Kind::kToken;
    name_.remove_prefix(kTokenActorPrefix.size());
  } else if (is_slack_id(spelling) && spelling.find_first_of(kUserOrGroupLetters) == 0) {
    kind_ = spelling.find_first_of(kUserLetters) == 0 ? Kind::kSlackUser : Kind::kSlackGroup;
  }
}

std::string PersonId::of_token(std::string_view name) {
  return std::string(kTokenActorPrefix).append(name);
}

std::string PersonId::of_pagerduty_service(std::string_view name) {
  return std::string(kPagerDutyPrefix).append(name);
}

std::string PersonId::of_room(std::string_view name) {
  return std::string(kRoomPrefix).append(name);
}

std::string read_person_id(const ValueReader& value, std::string_view what) {
  return read_slack_id(value, kUserLetters, what);
}

std::string read_person_or_group_id(const ValueReader& value, std::string_view what) {
  return read_slack_id(value, kUserOrGroupLetters, what);
}

}  // namespace slack
