#include "slack/features/alerts/store/inherited.h"

#include <algorithm>

#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/pages.h"

namespace slack::alerts {
namespace {

// In a page, this stands for all alerts that the timeline does not list.
constexpr const char* kUnlistedFirings = "unlisted";

// The pages stay, for the other alerts of a summary's entry, and so that it is not created again.
void empty_record(FeatureContext& context, const std::string& key) {
  if (!context.is_stored(key)) return;
  context.update(key, context.cluster_time(), [&](crdt::Edit& edit) {
    for (const auto& [name, leaves] : edit.document().groups()) {
      if (name.starts_with("p/")) continue;
      for (const crdt::Leaf& leaf : leaves) edit.remove(leaf.path);
    }
  });
}

AlertDetails inherited_details(const Page& page, const Labels& labels, std::string severity) {
  AlertDetails details{.alert = {.id = {page.start.at}, .labels = labels},
                       .severity = std::move(severity),
                       .fixed_policies = {page.start.target}};
  // The page's text is that of the alert that started it.
  const std::string& text = page.start.text;
  if (page.listed_alerts.size() == 1 || labels.empty())
    details.alert.title = plain_text(text.substr(0, text.find('\n')));
  return details;
}

void inherit_alert(FeatureContext& context, const Group& group, const Episode& episode,
                   const Page& page, const std::string& name) {
  const std::string key = inherited_record_key(episode.incident.name(), name);
  const auto record = view_record(context, key);
  const bool is_new = record && record->pages.empty();
  if (!record || (!is_new && !record->details)) return;
  if (std::ranges::contains(record->pages, page.id, &PageEntry::page)) return;
  const FiringId id = FiringId::from_text(name).value_or(FiringId{});
  const auto firing = episode.firings.find(id);
  const Demand demand =
      firing == episode.firings.end() ? Demand() : firing->second.demand.value_or(Demand());
  AlertDetails details = record->details.value_or(
      inherited_details(page, page.listed_alerts.at(name), demand.severity));
  if (!std::ranges::contains(details.fixed_policies, page.start.target))
    details.fixed_policies.push_back(page.start.target);
  Listing listing = is_new ? Listing{.start = id.start,
                                     .fingerprint = id.fingerprint,
                                     .group = group.key,
                                     .incident = episode.incident.name(),
                                     .actor = episode.record.actor,
                                     .triggered = page.start.at,
                                     .severity = demand.severity,
                                     .began = page.start.at}
                           : record->current();
  if (is_new && !episode.seen_flags.contains(name)) {
    context.update(episode.incident.incident_key(), context.slack_time(),
                   [&](crdt::Edit& edit) { listing.mark = add_seen_mark(edit); });
  }
  context.update(key, context.cluster_time(), [&](crdt::Edit& edit) {
    write_details(edit, details);
    write_listing(edit, *record, listing);
    // Without trimming, or the oldest pages would be added again.
    write_page_entry(edit, {},
                     {.page = page.id,
                      .incident = listing.incident,
                      .policy = page.start.target,
                      .version = {listing.triggered, {}, details.severity},
                      .number = page.start.generation + 1,
                      .had_ended = page.exhausted || page.is_stopped_for_good});
  });
}

}  // namespace

void inherit_pages(FeatureContext& context, const ChannelId& incident) {
  const auto document = context.document(incident.incident_key());
  const crdt::Leaf* group_key = document ? (*document)->winner(kGroupPath) : nullptr;
  if (group_key == nullptr || !has_listed_alerts(**document)) return;
  std::vector<Page> pages = read_pages(**document);
  std::erase_if(pages, [](const Page& page) { return !page.lists_alerts; });
  if (pages.empty()) return;
  const auto group = load_group(context, std::string(group_key->value));
  if (!group) return;
  const auto episode = std::ranges::find(group->episodes, incident, &Episode::incident);
  std::set<std::string> ended;
  if (episode == group->episodes.end()) {
    // The incident that has taken over has the pages too.
    if (!read_incident(**document, incident).merged_into) return;
    for (const Page& page : pages) {
      for (const auto& [name, labels] : page.listed_alerts) ended.insert(name);
    }
  } else {
    if (episode->notes.contains(std::string(kAllEndedNote))) ended.insert(kUnlistedFirings);
    for (const auto& [id, firing] : episode->firings) {
      if (firing.end) ended.insert(id.text());
    }
  }
  for (const std::string& name : ended)
    empty_record(context, inherited_record_key(incident.name(), name));
  if (episode == group->episodes.end() || episode->closed_at) return;
  for (const Page& page : pages) {
    for (const auto& [name, labels] : page.listed_alerts) {
      if (!ended.contains(name)) inherit_alert(context, *group, *episode, page, name);
    }
  }
}

std::optional<std::vector<PageEntry>> take_inherited_pages(FeatureContext& context,
                                                           const Placement& placement) {
  for (const std::string& name : {placement.shown_as.text(), std::string(kUnlistedFirings)}) {
    const std::string key = inherited_record_key(placement.incident.name(), name);
    if (!context.is_stored(key)) continue;
    const auto record = view_record(context, key);
    if (!record || record->pages.empty()) continue;
    if (name == kUnlistedFirings && placement.id.start > record->pages.back().version.reported)
      break;
    empty_record(context, key);
    return record->pages;
  }
  return std::nullopt;
}

}  // namespace slack::alerts
