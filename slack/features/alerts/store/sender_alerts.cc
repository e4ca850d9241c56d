#include "slack/features/alerts/store/sender_alerts.h"

#include "slack/domain/alert/index.h"
#include "slack/runtime/feature/documents.h"

namespace slack::alerts {
namespace {

// Each set of alerts is a group of the AlertIndex.
constexpr std::string_view kFiringSet = "firing";
constexpr std::string_view kUnmatchedSet = "unmatched";

std::uint64_t number_of_set(std::string_view set, std::string_view token = {}) {
  return crdt::request_id_of({set, sender_of(token)}).high;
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
  if (record.unmatched) index.set_in_group(number_of_set(kUnmatchedSet), record.key, is_firing);
}

std::vector<std::string> firing_alerts_of(const Intake& intake) {
  return firing_in_set(intake.recording.context, number_of_set(kFiringSet, intake.token));
}

std::vector<std::string> alerts_with_unmatched_resolution(FeatureContext& context) {
  return firing_in_set(context, number_of_set(kUnmatchedSet));
}

}  // namespace slack::alerts
