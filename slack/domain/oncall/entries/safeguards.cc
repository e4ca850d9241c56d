#include "slack/domain/oncall/entries/safeguards.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/ids/person_id.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/oncall/entries/values.h"

namespace slack::oncall {
namespace {

constexpr std::int64_t kAlertsPerHourMax = 10'000'000;
constexpr std::chrono::days kKeepEndedMax{3650};
constexpr std::chrono::days kAckTimeoutMax{30};

// A name in capitals, such as WEB, is also a possible id, but Slack's ids have digits.
bool is_person(const ValueReader& value) {
  if (!value.json().is_string()) return false;
  const auto& text = value.json().get_ref<const std::string&>();
  return PersonId(text).is_person() && std::ranges::any_of(text, is_digit);
}

}  // namespace

Safeguards read_safeguards(const ValueReader& root) {
  constexpr std::chrono::seconds kShortest{1};
  root.expect_keys({"ack_timeout", "alerts_per_hour", "fallback", "keep_ended",
                    "mute_after_resolve", "repeat_after"});
  Safeguards safeguards;
  if (const ValueReader name = root["fallback"]; is_never(name)) {
    safeguards.falls_back = false;
  } else if (name.present()) {
    safeguards.fallback = read_name(name);
    if (is_person(name)) name.fail("expected a policy or a schedule; put the person into a policy");
  }
  if (const ValueReader delay = root["repeat_after"]; is_never(delay)) {
    safeguards.repeat_after.reset();
  } else if (delay.present()) {
    safeguards.repeat_after = read_delay(delay, kShortest);
  }
  if (const ValueReader delay = root["ack_timeout"]; is_never(delay)) {
    safeguards.ack_timeout.reset();
  } else if (delay.present()) {
    safeguards.ack_timeout = read_delay(delay, kShortest, kAckTimeoutMax);
  }
  if (const ValueReader delay = root["mute_after_resolve"]; delay.present()) {
    safeguards.mute_after_resolve = read_delay(delay, kShortest);
  }
  if (const ValueReader count = root["alerts_per_hour"]; count.present()) {
    safeguards.alerts_per_hour = static_cast<std::size_t>(count.integer(1, kAlertsPerHourMax));
  }
  if (const ValueReader delay = root["keep_ended"]; delay.present()) {
    safeguards.keep_ended = read_delay(delay, kShortest, kKeepEndedMax);
  }
  return safeguards;
}

}  // namespace slack::oncall
