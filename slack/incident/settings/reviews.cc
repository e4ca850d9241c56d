#include "slack/incident/settings/reviews.h"

#include <nlohmann/json.hpp>

#include "slack/json/json_file.h"
#include "slack/json/value_reader.h"
#include "slack/text/ascii.h"

namespace slack::incident {

crdt::Result<ReviewSettings> parse_review_settings(std::string_view json) {
  const auto parsed = parse_json_file(json);
  if (!parsed) return parsed.error();
  std::optional<crdt::Error> error;
  const ValueReader root(*parsed, error);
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
  if (error) return *error;
  return settings;
}

}  // namespace slack::incident
