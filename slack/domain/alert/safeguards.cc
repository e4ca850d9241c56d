#include "slack/domain/alert/safeguards.h"

#include <nlohmann/json.hpp>

#include "slack/base/text/ascii.h"
#include "slack/domain/oncall/values.h"

namespace slack::alerts {
namespace {

constexpr std::int64_t kAlertsPerHourMax = 10'000'000;

bool is_never(const ValueReader& value) {
  return value.json().is_string() &&
         equal_ignoring_case(trim(value.json().get_ref<const std::string&>()), "never");
}

}  // namespace

Safeguards read_safeguards(const ValueReader& root) {
  constexpr std::chrono::seconds kShortest{1};
  root.expect_keys({"alerts_per_hour", "fallback", "mute_after_resolve", "repeat_after"});
  Safeguards safeguards;
  if (root["fallback"].present()) safeguards.fallback = oncall::read_name(root["fallback"]);
  if (const ValueReader delay = root["repeat_after"]; is_never(delay)) {
    safeguards.repeat_after.reset();
  } else if (delay.present()) {
    safeguards.repeat_after = oncall::read_delay(delay, kShortest);
  }
  if (const ValueReader delay = root["mute_after_resolve"]; delay.present()) {
    safeguards.mute_after_resolve = oncall::read_delay(delay, kShortest);
  }
  if (const ValueReader count = root["alerts_per_hour"]; count.present()) {
    safeguards.alerts_per_hour = static_cast<std::size_t>(count.integer(1, kAlertsPerHourMax));
  }
  return safeguards;
}

}  // namespace slack::alerts
