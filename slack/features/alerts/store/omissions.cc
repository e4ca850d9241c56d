#include "slack/features/alerts/store/omissions.h"

#include <algorithm>
#include <set>

#include "crdt/base/injected_bugs.h"
#include "crdt/document/path.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/alert/index.h"
#include "slack/features/alerts/store/groups.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::alerts {
namespace {

// In documents::kSharedTokens, "token/<name>" holds the time of the latest suspicious delivery.
constexpr std::string_view kSharedTokenPath = "token";
constexpr std::chrono::days kSharedTokenSuspectedFor{3};

// Returns the group's firing alerts that a complete delivery does not list.
std::vector<AlertRecord> omitted_alerts(const Intake& intake, const Payload& payload,
                                        std::uint64_t source) {
  FeatureContext& context = intake.recording.context;
  if (source == 0 || intake.recording.dry_run) return {};
  std::set<std::string> listed;
  std::set<std::uint64_t> fingerprints;  // An alert from another group has another key.
  for (const Alert& alert : payload.alerts) {
    listed.insert(grouped_record_key(intake.recording.actor, intake.token, payload, alert));
    fingerprints.insert(alert.id.fingerprint);
  }
  const AlertIndex index(context);
  std::vector<AlertRecord> omitted;
  for (const std::string& key : index.keys_in_group(source)) {
    if (listed.contains(key)) continue;
    const auto record = view_record(context, key);
    if (!record) continue;
    if (!record->firing() || !record->details || record->pattern().group_source != source) {
      index.set_in_group(source, key, false);
    } else if (!fingerprints.contains(record->details->alert.id.fingerprint)) {
      omitted.push_back(*record);
    }
  }
  return omitted;
}

// One server drops an alert beside others that it goes on listing, or for a new one that inhibits
// it. Otherwise it has been silenced, or two servers take turns.
bool looks_like_second_server(const Intake& intake, const Payload& payload,
                              const AlertRecord& omitted) {
  const Settings& settings = intake.config.settings;
  return std::ranges::none_of(payload.alerts, [&](const Alert& alert) {
    const auto record =
        view_record(intake.recording.context,
                    grouped_record_key(intake.recording.actor, intake.token, payload, alert));
    if (!record) return true;
    if (record->firing()) return !record->omission && record->reported() >= omitted.reported();
    return alert.end || urgency_rank(settings, intake.route(alert.labels).severity) <=
                            urgency_rank(settings, omitted.details.value().severity);
  });
}

bool is_recent_suspicion(const FeatureContext& context, crdt::BytesView noted) {
  return context.cluster_time() <= unpack<crdt::WallTime>(noted) + kSharedTokenSuspectedFor;
}

bool is_token_suspected(const Intake& intake) {
  FeatureContext& context = intake.recording.context;
  const auto document = context.copy_of(documents::kSharedTokens.key());
  const crdt::Leaf* noted =
      document ? document->winner(crdt::child_path(kSharedTokenPath, intake.token)) : nullptr;
  return noted != nullptr && is_recent_suspicion(context, noted->value);
}

void note_shared_token(const Intake& intake, crdt::WallTime time) {
  intake.recording.context.update(documents::kSharedTokens.key(), time, [&](crdt::Edit& edit) {
    edit.write(crdt::child_path(kSharedTokenPath, intake.token), pack(time));
  });
}

}  // namespace

// Two servers can share a token and a group's key, and know nothing of each other's alerts.
std::uint64_t group_source_of(const Intake& intake, const Payload& payload) {
  if (!payload.complete_from || payload.alerts.empty() ||
      crdt::injected(crdt::Bug::kSenderNeverStops))
    return 0;
  return crdt::request_id_of({intake.recording.actor, sender_of(intake.token), payload.group_key,
                              *payload.complete_from})
      .high;
}

bool store_omissions(const Intake& intake, const Payload& payload, ReportFacts& facts) {
  crdt::WallTime group_end;
  for (const Alert& alert : payload.alerts)
    group_end = std::max(group_end, alert.end.value_or(crdt::WallTime::max()));
  std::vector<AlertRecord> omitted = omitted_alerts(intake, payload, facts.group_source);
  // The delivery may be a late one, from before an alert began.
  std::erase_if(omitted, [&](const AlertRecord& record) {
    return record.omission || record.current().sent_start > group_end;
  });
  if (omitted.empty()) return true;
  facts.has_group_changed = true;
  if (looks_like_second_server(intake, payload, omitted.front())) {
    note_shared_token(intake, facts.time);
    return true;
  }
  if (is_token_suspected(intake)) return true;
  for (const AlertRecord& record : omitted) {
    const auto write = [&](crdt::Edit& edit) {
      write_omission(edit, Omission{record.reported(), facts.time});
    };
    if (!intake.recording.context.update(record.key, facts.time, write)) return false;
  }
  return true;
}

Findings shared_token_findings(FeatureContext& context) {
  Findings findings;
  const auto document = context.copy_of(documents::kSharedTokens.key());
  if (!document) return findings;
  crdt::for_each_below(
      *document, kSharedTokenPath, [&](const std::string& path, auto leaves, auto) {
        if (!is_recent_suspicion(context, leaves.front().value)) return;
        const std::string token = crdt::unescape_part(path.substr(kSharedTokenPath.size() + 1));
        findings.push_back({"shared-token",
                            "Two Alertmanagers seem to use the token " + escape_control(token) +
                                ": a delivery dropped a firing alert, and listed only unrelated "
                                "ones. For three days, a silence there stops no page",
                            "Give each Alertmanager cluster a token of its own. If that alert was "
                            "silenced, ignore this",
                            false});
      });
  return findings;
}

}  // namespace slack::alerts
