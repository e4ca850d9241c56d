#include "slack/features/alerts/store/sender_alerts.h"

#include <nlohmann/json.hpp>

#include "slack/domain/alert/index.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/features/alerts/formats/mail_event.h"
#include "slack/features/alerts/formats/monitors.h"
#include "slack/features/alerts/store/events.h"
#include "slack/runtime/feature/documents.h"

namespace slack::alerts {
namespace {

// Each set of alerts is a group of the AlertIndex.
constexpr std::string_view kFiringSet = "firing";
constexpr std::string_view kFormerSet = "former";
constexpr std::string_view kUnmatchedSet = "unmatched";

std::uint64_t number_of_set(std::string_view set, std::string_view token = {}) {
  return crdt::request_id_of({set, sender_of(token)}).high;
}

// An earlier release has not stored the key, so this reads the stored texts again. The result has
// no key if they do not tell it.
AlertEvent reread(const AlertRecord& record) {
  const Alert& alert = record.details.value().alert;
  const std::string_view text = label_value(alert.annotations, "description");
  const std::string& actor = record.current().actor;
  if (actor == event_actor(kMailSource)) {
    const auto event = read_mail_event(with_subject_parts(
        {{"subject", alert.title}, {"from", label_value(alert.labels, "from")}, {"text", text}}));
    if (!event) return {};
    return {.key = event->key,
            .has_own_key = event->has_own_key && text.size() < kKeptValueBytesMax};
  }
  const auto monitor = monitors().find(std::string_view(actor).substr(kAlertActorPrefix.size()));
  if (monitor == monitors().end() || !monitor->second.former) return {};
  const nlohmann::json body{{"title", alert.title}, {"body", text}};
  return {.key = BodyReader(body).read(monitor->second.mapping.key), .has_own_key = false};
}

bool is_same_key(const Intake& intake, const std::string& reread_key, const AlertEvent& event) {
  return event.key == reread_key || event.key == reread_key + service_suffix(intake);
}

// Drops the rows that have become out of date without a change, as when a record expires.
std::vector<std::string> firing_in_set(FeatureContext& context, std::uint64_t set) {
  const AlertIndex index(context);
  std::vector<std::string> keys = index.keys_in_group(set, kSenderAlertsMax);
  std::erase_if(keys, [&](const std::string& key) {
    const auto record = view_record(context, key);
    if (!record) return true;
    const bool is_firing = record->firing() && record->details;
    if (!is_firing) index.set_in_group(set, key, false);
    return !is_firing;
  });
  return keys;
}

}  // namespace

void index_sender_alert(FeatureContext& context, const AlertRecord& record) {
  if (!record.details || !documents::kKeyedAlert.has(record.key)) return;
  const AlertDetails& details = *record.details;
  const AlertIndex index(context);
  const bool is_firing = record.firing();
  index.set_in_group(number_of_set(kFiringSet, details.token), record.key, is_firing);
  if (key_state_key(record.current().actor, details.token, details.key) != record.key)
    index.set_in_group(number_of_set(kFormerSet, details.token), record.key, is_firing);
  if (record.unmatched) index.set_in_group(number_of_set(kUnmatchedSet), record.key, is_firing);
}

std::vector<std::string> firing_alerts_of(const Intake& intake) {
  return firing_in_set(intake.recording.context, number_of_set(kFiringSet, intake.token));
}

std::vector<std::string> former_alerts_of(const Intake& intake, const AlertEvent& event) {
  FeatureContext& context = intake.recording.context;
  std::vector<std::string> keys = firing_in_set(context, number_of_set(kFormerSet, intake.token));
  std::erase_if(keys, [&](const std::string& key) {
    const auto record = view_record(context, key);
    if (!record || record->current().actor != intake.recording.actor) return true;
    const AlertDetails& details = record->details.value();
    if (!details.key.empty()) return details.key != event.key;
    const oncall::Renames& renames = intake.config.renames;
    return renames.present_service(details.token_service) !=
               renames.present_service(intake.service) ||
           !is_same_key(intake, reread(*record).key, event);
  });
  return keys;
}

std::vector<std::string> alerts_with_unmatched_resolution(FeatureContext& context) {
  return firing_in_set(context, number_of_set(kUnmatchedSet));
}

bool is_other_failure(const Intake& intake, const AlertRecord& record, const AlertEvent& event) {
  if (!record.details) return false;
  if (!record.details->key.empty()) return record.details->key != event.key;
  const AlertEvent stored = reread(record);
  return stored.has_own_key && event.has_own_key && !stored.key.empty() &&
         !is_same_key(intake, stored.key, event);
}

std::string service_suffix(const Intake& intake) {
  const oncall::Renames& renames = intake.config.renames;
  return " for " + renames.first_service(renames.present_service(intake.service));
}

}  // namespace slack::alerts
