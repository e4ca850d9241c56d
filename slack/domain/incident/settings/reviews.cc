#include "slack/domain/incident/settings/reviews.h"

#include <nlohmann/json.hpp>

#include "slack/base/text/ascii.h"

namespace slack::incident {

ReviewSettings read_review_settings(const ValueReader& root) {
  root.expect_keys({"postmortem_days", "postmortem_severities", "weekly_follow_ups"});
  ReviewSettings settings;
  if (const ValueReader days = root["postmortem_days"]; days.present()) {
    settings.postmortem_after = std::chrono::days(days.integer(0, kPostmortemDelayMax.count()));
  }
  if (const ValueReader severities = root["postmortem_severities"]; severities.present()) {
    for (const ValueReader& one : severities.items(1, 16))
      settings.postmortem_severities.push_back(to_lower(one.text(1, 32)));
  }
  if (const ValueReader weekly = root["weekly_follow_ups"]; weekly.present())
    settings.weekly_follow_ups = weekly.boolean();
  return settings;
}

}  // namespace slack::incident
