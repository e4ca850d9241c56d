#include "slack/features/alerts/front/senders.h"

#include <functional>
#include <vector>

#include "slack/features/alerts/store/events.h"
#include "slack/features/alerts/store/groups.h"
#include "slack/runtime/feature/documents.h"

namespace slack::alerts {
namespace {

// Returns the keys of the records that a delivery concerns if it comes from this sender.
using RecordKeysOf = std::function<std::vector<std::string>(const std::string& sender)>;

crdt::Result<std::string> choose_sender(const Intake& intake, const RecordKeysOf& keys_of) {
  FeatureContext& context = intake.recording.context;
  const auto grants = context.document(documents::kGrants.key());
  std::vector<std::string> names;
  if (grants) names = former_senders(**grants, intake.token);
  if (names.empty()) return intake.token;
  names.insert(names.begin(), intake.token);
  for (const std::string& name : names) {
    for (const std::string& key : keys_of(name)) {
      const auto record = view_record(context, key);
      if (!record) return record.error();
      if (keeps_its_name(intake, *record)) return name;
    }
  }
  return intake.token;
}

}  // namespace

crdt::Result<std::string> sender_for(const Intake& intake, const AlertEvent& event) {
  return choose_sender(intake, [&](const std::string& sender) {
    return std::vector{key_state_key(intake.recording.actor, sender, event.key)};
  });
}

crdt::Result<std::string> sender_for(const Intake& intake, const Payload& payload) {
  return choose_sender(intake, [&](const std::string& sender) {
    std::vector<std::string> keys;
    keys.reserve(payload.alerts.size());
    for (const Alert& alert : payload.alerts)
      keys.push_back(grouped_record_key(intake.recording.actor, sender, payload, alert));
    return keys;
  });
}

}  // namespace slack::alerts
