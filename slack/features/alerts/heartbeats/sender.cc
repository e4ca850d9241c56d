#include "slack/features/alerts/heartbeats/sender.h"

#include <algorithm>
#include <utility>

#include "slack/features/alerts/heartbeats/settings.h"
#include "slack/runtime/feature/refusal.h"
#include "slack/runtime/feature/settings_table.h"

namespace slack::alerts {
namespace {

constexpr std::chrono::seconds kFailedBeatPause{10};
constexpr std::chrono::milliseconds kWithheldBeatRecheck{500};

}  // namespace

const ConfigSection* heartbeat_config_section() {
  using namespace setting;
  static const ConfigSection kSection{
      "heartbeat",
      {web_url(&HeartbeatSettings::url, kShared | kRequired | kSecretPath),
       flag("allow_http", {}, kShared),
       number("every_seconds", &HeartbeatSettings::every, 1, 86'400, kSharedAlone)}};
  return &kSection;
}

std::optional<crdt::Instant> HeartbeatSender::tick(bool is_withheld) {
  const HeartbeatSettings& settings = context_.settings().of<HeartbeatSettings>();
  if (settings.url.empty() || running_ || is_withheld) return std::nullopt;
  const crdt::Instant now = context_.now().steady;
  const std::chrono::seconds pause =
      error_.empty() ? settings.every : std::min(settings.every, kFailedBeatPause);
  if (sent_at_ && now < *sent_at_ + pause) return *sent_at_ + pause;
  if (!context_.takes_alerts()) return now + kWithheldBeatRecheck;
  sent_at_ = now;
  running_ = true;
  context_.request({.url = settings.url, .method = "GET"},
                   [this](const HttpResult& result) { record(result); });
  return std::nullopt;
}

// The URL is a secret, and stays out of the log.
void HeartbeatSender::record(const HttpResult& result) {
  const bool failed = result.status / 100 != 2;
  context_.count(failed ? "heartbeats_failed" : "heartbeats_sent");
  const bool was_failing = !std::exchange(error_, {}).empty();
  if (failed)
    error_ = with_reason(
        result.status == 0 ? result.error : "HTTP " + std::to_string(result.status), result);
  if (failed && !was_failing) context_.warn("could not send the heartbeat: " + error_);
  if (was_failing && !failed) context_.log({}, "the heartbeat is being sent again");
  running_ = false;
}

}  // namespace slack::alerts
