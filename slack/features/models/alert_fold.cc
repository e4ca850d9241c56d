#include "slack/features/models/alert_fold.h"

#include <algorithm>

#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/alert/firings.h"
#include "slack/domain/alert/incident_facts.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::models {
namespace {

std::string shown_alert_rows(const Home& incident) {
  return row_of(kShownAlertRows, incident.name()) + ' ';
}

void add_firing(const Model& model, const alerts::AlertFiring& firing, Totals& totals) {
  const alerts::AlertHeading& heading = firing.heading;
  const std::string title = plain_text(heading.title);
  const bool has_incident = !Home::from_name(heading.home).value_or(Home()).is_service();
  std::set<HistoryType>
      bounds;  // Each side of a partition can have recorded the start and the end.
  for (const alerts::HistoryEvent& event : firing.events) {
    if ((event.type == HistoryType::kFired || event.type == HistoryType::kEnded) &&
        !bounds.insert(event.type).second)
      continue;
    add_fact(model,
             {.type = name_of(event.type),
              .time = unix_seconds(event.at),
              .incident = has_incident ? std::string_view(heading.home) : "",
              .severity = heading.severity,
              .actor = event.actor,
              .person = PersonId(event.subject).is_person() ? event.subject : event.actor,
              .value = event.type == HistoryType::kPageStarted ? event.subject : event.value,
              .since_started =
                  std::max<std::int64_t>(0, unix_seconds(event.at) - unix_seconds(firing.started)),
              .service = heading.service,
              .alert = title},
             totals);
  }
}

}  // namespace

bool reads_alerts(const Catalog& catalog) {
  return std::ranges::any_of(catalog.models, [](const DeclaredModel& one) {
    const auto first = one.model.events.lower_bound(kHistoryTypePrefix);
    return first != one.model.events.end() && first->starts_with(kHistoryTypePrefix);
  });
}

crdt::Result<Work> fold_alert(FeatureContext& context, const Catalog& catalog,
                              const ReplayState& state, const std::string& key) {
  const auto history = load_alert_history(
      context, key.substr(documents::kAlertHistory.prefix.size()), alerts::SharedPages::kOnce);
  if (!history) return history.error();
  const crdt::LocalRows rows = context.local_rows();
  const alerts::IncidentLookup incidents = alerts::closures_of(context);
  ShareAccess access{Privacy::kPublic};
  Work work = 16;
  for (const alerts::AlertFiring& firing : history->firings) {
    if (privacy_of_firing(context, firing) != Privacy::kPublic) access.privacy = Privacy::kPrivate;
    for (const std::string& home : firing.homes) {
      if (const Home& id = incidents(home).id; !id.is_service())
        rows.put(shown_alert_rows(id) + key, {});
    }
    work += static_cast<Work>(firing.events.size());
  }
  for (const DeclaredModel& model : catalog.models) {
    const auto build = state.builds.find(model.name);
    if (build == state.builds.end()) continue;
    Totals totals;
    for (const alerts::AlertFiring& firing : history->firings)
      add_firing(model.model, firing, totals);
    const crdt::Bytes row = share_rows(build->second.generation) + key;
    totals.groups().empty() ? rows.erase(row)
                            : rows.put(row, pack(access) + crdt::encode_monoid(totals));
  }
  rows.erase(row_of(kQueueRows, key));
  return work;
}

void queue_alerts_of(const crdt::LocalRows& rows, const ChannelId& incident) {
  const std::string prefix = shown_alert_rows(incident);
  std::vector<std::string> found;
  rows.scan(prefix, {}, [&](crdt::BytesView row, const auto&) {
    found.emplace_back(row);
    return true;
  });
  for (const std::string& row : found) {
    rows.put(row_of(kQueueRows, row.substr(prefix.size())), {});
    rows.erase(row);
  }
}

}  // namespace slack::models
