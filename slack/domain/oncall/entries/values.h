// Readers of the values that schedules, policies and contacts have in common.
#pragma once

#include <bitset>
#include <chrono>
#include <string>
#include <vector>

#include "crdt/base/instant.h"
#include "slack/base/json/value_reader.h"

namespace slack::oncall {

// Times must be earlier, which bounds the turns that a rotation has had.
inline constexpr crdt::WallTime kLatestTime{std::chrono::seconds(4'102'444'800)};  // 2100.
inline constexpr std::size_t kDisplayNameCharsMax = 80;

// Reads an id or a handle, and returns an id. PeopleList::id_of() finds its Slack account.
[[nodiscard]] std::string read_person(const ValueReader& value);
// Reads the name of a schedule or a policy.
[[nodiscard]] std::string read_name(const ValueReader& value);
// Checks the keys "name" and "team" of a schedule, a policy or a service. display_name() and
// Teams::owner_of() read them.
void check_name_and_team(const ValueReader& root);
// Reads an RFC 3339 time.
[[nodiscard]] crdt::WallTime read_instant(const ValueReader& value);
// Reads a text such as "90s" or "1h30m".
[[nodiscard]] std::chrono::seconds read_delay(const ValueReader& value, std::chrono::seconds min,
                                              std::chrono::seconds max = std::chrono::days(1));
// Whether the value is the word "never", which some settings take in place of a delay.
[[nodiscard]] bool is_never(const ValueReader& value);
// Reads a time from "00:00" to "24:00".
[[nodiscard]] std::chrono::seconds read_time_of_day(const ValueReader& value);
[[nodiscard]] std::chrono::weekday read_weekday(const ValueReader& value);
// The first bit is Sunday. An absent list has all days.
[[nodiscard]] std::bitset<7> read_weekdays(const ValueReader& list);
// Reads the key "zone" of an object. An empty value is an error.
[[nodiscard]] std::string read_zone(const ValueReader& object, const std::string& fallback);
// A webhook's address must have a path. Errors do not repeat the address.
[[nodiscard]] std::string read_web_url(const ValueReader& value, bool allows_http, bool is_webhook);
// An absent list is empty.
[[nodiscard]] std::vector<ValueReader> optional_items(const ValueReader& list,
                                                      std::size_t count_max);

}  // namespace slack::oncall
