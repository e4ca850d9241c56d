// The notices of changes that were made without seeing each other.
#include <algorithm>
#include <map>

#include "slack/domain/incident/model/postmortem_parts.h"
#include "slack/domain/incident/notices/notices.h"
#include "slack/domain/incident/notices/recipients.h"

namespace slack::incident {
namespace {

bool is_still_in_channel(const IncidentView& view, Recipients& people, const std::string& user) {
  return people.is_carried(user) && view.document.winner(left_path(user)) == nullptr &&
         !people.lacks_access(user);
}

DueNotice lost_write_notice(const IncidentView& view, std::string_view cause,
                            const crdt::Leaf& lost, const Replaced& replaced) {
  return {lost.origin.author, std::min(time_of(lost.timestamp), view.context.slack_time()),
          replaced, crdt::request_id_of({cause, lost.path, to_string(lost.origin.request)})};
}

// The user who wrote last is asked to combine the versions.
void add_section_conflicts(const IncidentView& view, Recipients& people, DueNotices& notices) {
  for (const std::string_view section : sections_in_conflict(view.document)) {
    std::vector<const crdt::Leaf*> versions = section_versions(view.document, section);
    std::erase_if(versions,
                  [&](const crdt::Leaf* one) { return !people.is_carried(one->origin.author); });
    if (versions.empty()) continue;
    const crdt::Leaf& latest = *versions.back();
    if (time_of(latest.timestamp) < view.context.slack_time() - kMergeNewsLast ||
        people.lacks_access(latest.origin.author)) {
      continue;
    }
    notices.push_back(lost_write_notice(view, "section", latest,
                                        {.field = section_field(section), .is_concurrent = true}));
  }
}

void add_field_conflicts(const IncidentView& view, Recipients& people, DueNotices& notices) {
  for (const Conflict& conflict : find_conflicts(view.document)) {
    const crdt::Leaf& shown = *conflict.field.shown;
    if (conflict.field.time() < view.context.slack_time() - kMergeNewsLast) continue;
    if (!conflict.id.task.empty() && !find_task(view.document, conflict.id.task)) continue;
    for (const crdt::Leaf* rival : conflict.field.rivals) {
      if (!is_still_in_channel(view, people, rival->origin.author)) continue;
      notices.push_back(lost_write_notice(
          view, "conflict", *rival,
          {conflict.id, value_of(view.document, conflict.id, *rival),
           value_of(view.document, conflict.id, shown), shown.origin.author, true}));
    }
  }
}

// The channel gets the whole report. A person gets each conflict with buttons for their own value.
DueNotices merge_notices_in_slack(const IncidentView& view, Recipients& people) {
  DueNotices notices;
  add_section_conflicts(view, people, notices);
  add_field_conflicts(view, people, notices);
  if (!view.incident.channel) return notices;
  for (const MergeItem& item : merge_report(view.context, view.id, view.document, view.settings)) {
    const auto add = [&](const std::string& to) {
      notices.push_back(
          {to, view.context.slack_time(), item, crdt::request_id_of({to_string(item.id), to})});
    };
    if (is_told_in_channel(view.incident)) add(kToChannel);
    if (item.kind == MergeItem::Kind::kConflict) continue;
    for (const std::string& user : item.people) {
      if (is_still_in_channel(view, people, user)) add(user);
    }
  }
  return notices;
}

// A person gets one message with all of their items, including the conflicts.
DueNotices merge_notices_outside_slack(const IncidentView& view, Recipients& people) {
  const std::vector<MergeItem> items =
      merge_report(view.context, view.id, view.document, view.settings);
  std::map<std::string, std::vector<const MergeItem*>> items_of;
  for (const MergeItem& item : items) {
    for (const std::string& user : item.people) items_of[user].push_back(&item);
  }
  DueNotices notices;
  for (const auto& [user, own] : items_of) {
    if (!people.is_carried(user) || people.lacks_access(user)) continue;
    // Settling one item must not send the others again, so the latest identifies the message.
    const MergeItem& latest = **std::ranges::max_element(own, {}, &MergeItem::time);
    const crdt::RequestId id = crdt::request_id_of({to_string(latest.id), user});
    for (const MergeItem* item : own) notices.push_back({user, latest.time, *item, id, "merge"});
  }
  return notices;
}

}  // namespace

DueNotices merge_notices_of(const IncidentView& view) {
  if (view.incident.merged_into) return {};
  Recipients people(view);
  return people.is_in_slack() ? merge_notices_in_slack(view, people)
                              : merge_notices_outside_slack(view, people);
}

}  // namespace slack::incident
