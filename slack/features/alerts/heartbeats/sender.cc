#include "slack/features/alerts/heartbeats/sender.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/json/value_reader.h"
#include "slack/features/alerts/heartbeats/settings.h"
#include "slack/runtime/feature/refusal.h"

namespace slack::alerts {
namespace {

constexpr std::chrono::seconds kFailedBeatPause{10};
constexpr std::chrono::milliseconds kWithheldBeatRecheck{500};

void load_heartbeat_settings(ValueReader& root, ConfigServices& services, AppSettings& app) {
  ValueReader section = root.object("heartbeat");
  auto& settings = app.of<HeartbeatSettings>();
  (void)section.has("url");
  (void)section.has("allow_http");
  if (section.present()) settings.url = services.url(section);
  settings.every = section.seconds_or("every_seconds", settings.every, 1, 86'400);
  section.refuse_unknown();
}

nlohmann::json copy_heartbeat_settings(const AppSettings& app) {
  const auto& settings = app.of<HeartbeatSettings>();
  if (settings.url.empty()) return nlohmann::json::object();
  nlohmann::json out{{"url", settings.url}, {"every_seconds", settings.every.count()}};
  if (settings.url.starts_with("http://")) out["allow_http"] = true;
  return out;
}

}  // namespace

ConfigSection heartbeat_config_section() {
  ConfigSection section{
      .key = "heartbeat", .load = load_heartbeat_settings, .copy = copy_heartbeat_settings};
  for (const char* path : {"heartbeat.url", "heartbeat.allow_http", "heartbeat.every_seconds"}) {
    section.settings.push_back({path, adopt_all<HeartbeatSettings>});
  }
  return section;
}

std::optional<crdt::Instant> HeartbeatSender::tick(bool is_paging_blocked) {
  const HeartbeatSettings& settings = context_.settings().of<HeartbeatSettings>();
  if (settings.url.empty() || running_ || is_paging_blocked) return std::nullopt;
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
