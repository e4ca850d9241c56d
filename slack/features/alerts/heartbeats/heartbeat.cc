#include "slack/features/alerts/heartbeats/heartbeat.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/domain/incident/model/field.h"
#include "slack/domain/oncall/entries/values.h"
#include "slack/runtime/derived/decoded.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::alerts {
namespace {

constexpr std::chrono::days kHeartbeatPeriodMax{35};  // For monthly jobs.
constexpr std::size_t kHeartbeatTextCharsMax = 1000;
constexpr std::string_view kJobOutputPath = "output";

// Returns the state without any beats.
HeartbeatState read_declaration(const crdt::Document& config) {
  HeartbeatState state;
  state.was_declared = !config.version().entries().empty();
  if (const auto json = read_entry(config)) {
    state.declared_at = incident::time_of(entry_values(config).front()->timestamp);
    if (auto parsed = parse_stored(*json, read_heartbeat)) state.heartbeat = *std::move(parsed);
  }
  return state;
}

}  // namespace

Heartbeat read_heartbeat(const ValueReader& root) {
  using std::chrono::seconds;
  root.expect_keys({"days", "description", "every", "grace", "labels", "service", "severity",
                    "title", "url", "zone"});
  const auto text = [&](const char* key) {
    return root[key].present() ? root[key].text(1, kHeartbeatTextCharsMax) : "";
  };
  if (!root["every"].present())
    root["every"].fail(R"(is missing; expected a duration such as "5m")");
  Heartbeat heartbeat{oncall::read_delay(root["every"], seconds(1), kHeartbeatPeriodMax)};
  heartbeat.grace = root["grace"].present()
                        ? oncall::read_delay(root["grace"], seconds(0), kHeartbeatPeriodMax)
                        : std::max(seconds(60), heartbeat.every / 10);
  heartbeat.alert = {.title = text("title"),
                     .severity = text("severity"),
                     .description = text("description"),
                     .url = text("url")};
  if (root["service"].present()) heartbeat.service = oncall::read_name(root["service"]);
  if (root["days"].present()) {
    heartbeat.days = oncall::read_weekdays(root["days"]);
    heartbeat.zone = oncall::read_zone(root, "UTC");
    if (heartbeat.every > std::chrono::days(1))
      root["days"].fail("`every` counts only the time on these days, so it can be at most 1d");
  } else if (root["zone"].present()) {
    root["zone"].fail("needs `days`");
  }
  for (const std::string& name : root["labels"].keys()) {
    const ValueReader value = root["labels"][name];
    if (value.json().is_structured()) value.fail_type("a string");
    add_label(heartbeat.alert.labels, name, scalar_text(value.json()));
  }
  return heartbeat;
}

// Days are counted by the clocks of the zone, as cron does.
crdt::WallTime HeartbeatState::due(const ZoneLookup& zones) const {
  const Heartbeat& declared = heartbeat.value();
  const crdt::WallTime since = std::max(beat, declared_at);
  if (!declared.days || declared.days->none()) return since + declared.every + declared.grace;
  oncall::Zone zone(declared.zone, zones);
  oncall::LocalTime time = zone.local_time(since);
  const auto counts = [&](oncall::LocalTime at) {
    return declared.days->test(
        std::chrono::weekday(std::chrono::floor<std::chrono::days>(at)).c_encoding());
  };
  // A job that ran on Friday at midnight is next due on Monday, and not on Saturday.
  const bool began_on_day = counts(time);
  for (std::chrono::seconds left = declared.every;;) {
    const oncall::LocalTime next =
        std::chrono::floor<std::chrono::days>(time) + std::chrono::days(1);
    if (counts(time)) {
      if (time + left < next || (time + left == next && !began_on_day))
        return std::max<crdt::WallTime>(zone.instant(time + left), since + declared.every) +
               declared.grace;
      left -= next - time;
    }
    time = next;
  }
}

crdt::Result<HeartbeatState> load_heartbeat(FeatureContext& context, const std::string& name) {
  if (!is_setting_name(name)) return HeartbeatState();
  const auto declared = decoded<&read_declaration>(context, kHeartbeatConfigPrefix + name);
  const auto beats = context.copy_of(documents::kHeartbeat.key(name));
  if (!declared || !beats) return declared ? beats.error() : declared.error();
  HeartbeatState state = *declared;
  for (const crdt::Leaf& leaf : beats->at("at"))
    state.beat = std::max(state.beat, unpack<crdt::WallTime>(leaf.value));
  for (const crdt::Leaf& leaf : beats->at("missed"))
    state.missed.insert(unpack<crdt::WallTime>(leaf.value));
  for (const crdt::Leaf& leaf : beats->at("failed"))
    state.has_failed |= unpack<crdt::WallTime>(leaf.value) == state.beat;
  if (const crdt::Leaf* output = beats->winner(kJobOutputPath)) state.output = output->value;
  return state;
}

std::vector<std::string> heartbeat_names(FeatureContext& context) {
  std::vector<std::string> names = context.document_keys(kHeartbeatConfigPrefix, {}, SIZE_MAX);
  for (std::string& name : names) name.erase(0, kHeartbeatConfigPrefix.size());
  return names;
}

bool store_beat(FeatureContext& context, const std::string& name, const std::string& token,
                const std::optional<std::string>& failure) {
  const crdt::WallTime now = context.cluster_time();
  return context.update(documents::kHeartbeat.key(name), now, [&](crdt::Edit& edit) {
    edit.write("at", pack(now));
    if (failure && !failure->empty()) {
      edit.write(kJobOutputPath, *failure);
    } else if (edit.document().winner(kJobOutputPath) != nullptr) {
      edit.remove(kJobOutputPath);
    }
    if (failure) {
      edit.write("failed", pack(now));
      edit.write("missed", pack(now));
    }
    const crdt::Leaf* sender = edit.document().winner(kBeatSenderPath);
    if (sender == nullptr || sender->value != token) edit.write(kBeatSenderPath, token);
  });
}

bool store_missed(FeatureContext& context, const std::string& name, crdt::WallTime beat) {
  return context.update(documents::kHeartbeat.key(name), context.cluster_time(),
                        [&](crdt::Edit& edit) { edit.write("missed", pack(beat)); });
}

void drop_job_output(FeatureContext& context, const std::string& name) {
  context.update(documents::kHeartbeat.key(name), context.cluster_time(),
                 [](crdt::Edit& edit) { edit.remove(kJobOutputPath); });
}

}  // namespace slack::alerts
