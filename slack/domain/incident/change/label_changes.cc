#include "slack/domain/incident/change/label_changes.h"

#include <algorithm>
#include <ranges>

#include "crdt/base/hash64.h"
#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/incident/change/lifecycle.h"
#include "slack/domain/incident/grammar/verbs.h"

namespace slack::incident {
namespace {

// Includes the labels that have been emptied.
LabelValues own_labels_of(const Draft& draft) {
  LabelValues labels = read_own_labels(draft.document());
  for (const Event& event : draft.activity().events) {
    const auto id = event.type == EventType::kConflictSettled ? FieldId::from_path(event.subject)
                                                              : event.field();
    if (id && id->kind == FieldKind::kLabel) labels[id->subject] = unescape(event.after);
  }
  return labels;
}

// The traits that are the incident's own fields.
struct OwnTraits {
  std::string service;
  std::string severity;
  std::string phase;
  LabelValues labels;

  // Returns false if the event is about none of them.
  bool set(const Event& event, const std::string& value) {
    const FieldId id = event.field().value_or(FieldId());
    if (id.kind == FieldKind::kService) {
      service = value;
    } else if (id.kind == FieldKind::kSeverity) {
      severity = value;
    } else if (id.kind == FieldKind::kPhase) {
      phase = value;
    } else if (id.kind == FieldKind::kLabel) {
      labels[id.subject] = unescape(value);
    } else {
      return false;
    }
    return true;
  }
};

OwnTraits own_traits_of(const Draft& draft) {
  return {draft.value({FieldKind::kService}), draft.value({FieldKind::kSeverity}),
          draft.value({FieldKind::kPhase}), own_labels_of(draft)};
}

IncidentTraits completed_traits(Draft& draft, OwnTraits own) {
  const std::string name = draft.situation().id.name();
  IncidentTraits traits{
      .service = std::move(own.service),
      .severity = std::move(own.severity),
      .phase = std::move(own.phase),
      .short_id = crdt::to_hex(crdt::big_endian(crdt::hash64(name))).substr(0, 12)};
  traits.other_service_names = draft.situation().find_service(traits.service).all_names;
  LabelValues& labels = own.labels;
  labels.merge(read_inheritance(draft.edit()).labels);
  for (const auto& [label, values] : labels) {
    for (const std::string_view value : grammar::split(values, '\n')) {
      if (value.empty()) continue;
      insert_label(traits.labels, label, std::string(value));
      // One alert can have several values, which the incident has joined.
      for (const std::string_view part : grammar::split(value, ','))
        insert_label(traits.labels, label, std::string(trim(part)));
    }
  }
  return traits;
}

}  // namespace

void set_service(Draft& draft, const std::string& name) {
  const FieldId id{FieldKind::kService};
  const std::string present = draft.situation().find_service(name).name;
  // The alerts can have passed on a name that is not in the settings.
  if (!name.empty() && present.empty() && name != draft.value(id))
    return draft.refuse({"There is no service named “" + shorten(escape(name), 40, 200) + "”."});
  if (ensure_declared(draft)) change_field(draft, id, present.empty() ? name : present);
}

void set_labels(Draft& draft, const LabelValues& labels) {
  if (labels.empty() || !ensure_declared(draft)) return;
  const std::vector<LabelField> fields = draft.situation().fields();
  for (const auto& [name, typed] : labels) {
    const auto value = checked_label_value(fields, name, typed);
    if (!value) {
      return draft.refuse({crdt::concat("I can't set “", shorten(escape(name), 64, 300), "”: ",
                                        shorten(escape(value.error().message), 600, 900), ".")});
    }
    change_field(draft, {FieldKind::kLabel, {}, name}, escape(*value));
  }
  const auto count = std::ranges::count_if(own_labels_of(draft),
                                           [](const auto& one) { return !one.second.empty(); });
  const bool adds =
      std::ranges::any_of(labels, [](const auto& one) { return !one.second.empty(); });
  if (adds && static_cast<std::size_t>(count) > kIncidentLabelsMax)
    draft.refuse({"An incident can have 32 labels besides those of its alerts. Remove one first."});
}

IncidentTraits traits_of(Draft& draft) { return completed_traits(draft, own_traits_of(draft)); }

std::vector<IncidentTraits> past_traits(Draft& draft, const History& history,
                                        crdt::WallTime since) {
  OwnTraits own = own_traits_of(draft);
  const std::set<crdt::RequestId> undone = undone_requests(history);
  for (const Activity& activity : history | std::views::reverse) {
    for (const Event& event : activity.events | std::views::reverse) own.set(event, event.before);
  }
  std::erase_if(own.labels, [](const auto& label) { return label.second.empty(); });
  std::vector<IncidentTraits> all;
  for (const Activity& activity : history) {
    if (undone.contains(activity.request) || undone.contains(activity.undoes)) continue;
    bool changes = false;
    for (const Event& event : activity.events) changes |= own.set(event, event.after);
    if (changes && activity.time >= since) all.push_back(completed_traits(draft, own));
  }
  return all;
}

}  // namespace slack::incident
