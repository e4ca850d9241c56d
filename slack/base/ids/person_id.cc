#include "slack/base/ids/person_id.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "slack/base/ids/slack_id.h"
#include "slack/base/json/value_reader.h"
#include "slack/base/text/ascii.h"

namespace slack {
namespace {

constexpr std::string_view kTokenActorPrefix = "@";
constexpr std::string_view kPagerDutyPrefix = "@pagerduty/";
constexpr std::string_view kRoomPrefix = "@room/";
constexpr std::string_view kLocalPersonPrefix = "P-";
// The first letters of Slack's ids.
constexpr std::string_view kUserLetters = "UW";
constexpr std::string_view kUserOrGroupLetters = "UWS";

std::string read_id_among(const ValueReader& value, std::string_view letters,
                          std::string_view what) {
  const bool is_local =
      value.json().is_string() && PersonId(value.json().get_ref<const std::string&>()).is_local();
  return is_local ? value.json().get<std::string>() : read_slack_id(value, letters, what);
}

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
  } else if (spelling.starts_with(kLocalPersonPrefix) &&
             is_handle(spelling.substr(kLocalPersonPrefix.size()))) {
    kind_ = Kind::kLocalPerson;
    name_.remove_prefix(kLocalPersonPrefix.size());
  } else if (is_slack_id(spelling) && spelling.find_first_of(kUserOrGroupLetters) == 0) {
    kind_ = spelling.find_first_of(kUserLetters) == 0 ? Kind::kSlackUser : Kind::kSlackGroup;
  }
}

bool is_handle(std::string_view text) {
  constexpr std::array<std::string_view, 4> kReserved{"anyone", "lead", "me", "nobody"};
  const auto fits = [](char c) { return is_lower(c) || is_digit(c) || c == '-' || c == '_'; };
  return !text.empty() && text.size() + kLocalPersonPrefix.size() <= kSlackIdCharsMax &&
         is_lower(text.front()) && std::ranges::all_of(text, fits) &&
         !std::ranges::contains(kReserved, text);
}

std::string PersonId::mention() const {
  if (is_local()) return '@' + std::string(name_);
  return (is_slack_group() ? "<!subteam^" : "<@") + std::string(name_) + '>';
}

std::string PersonId::of_handle(std::string_view handle) {
  return std::string(kLocalPersonPrefix).append(handle);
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
  return read_id_among(value, kUserLetters, what);
}

std::string read_person_or_group_id(const ValueReader& value, std::string_view what) {
  return read_id_among(value, kUserOrGroupLetters, what);
}

}  // namespace slack
