#include "slack/features/alerts/show/group.h"

#include <algorithm>
#include <utility>

#include "crdt/document/path.h"
#include "slack/domain/incident/links/merge.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::alerts {
namespace {

std::optional<crdt::WallTime> closing_time(const crdt::Document& document, const Incident& incident,
                                           crdt::WallTime purged_until) {
  if (!incident.declared) {
    const Field declared = read_field(document, FieldId{FieldKind::kDeclared}.path());
    return declared.shown == nullptr ? purged_until : declared.time();
  }
  if (incident.resolved()) return incident.phase.time();
  if (incident.archived) return read_field(document, kArchivedPath).time();
  return std::nullopt;
}

void read_slot(const crdt::Document& document, const std::string& slot, Episode& episode) {
  episode.slots.insert(slot);
  crdt::for_each_below(document, "f/" + slot, [&](const auto&, auto leaves, std::string_view name) {
    const auto id = FiringId::from_text(name);
    if (!id) return;
    Firing& firing = episode.firings.try_emplace(*id, Firing{crdt::WallTime::max()}).first->second;
    for (const crdt::Leaf& leaf : leaves) {
      firing.recorded_at = std::min(firing.recorded_at, time_of(leaf.timestamp));
      if (!leaf.value.empty()) firing.demand = Demand::decode(leaf.value);
    }
  });
  crdt::for_each_below(document, "n/" + slot, [&](const auto&, auto, std::string_view name) {
    episode.notes.emplace(name);
  });
}

void read_ends(const crdt::Document& document, const std::string& slot, Episode& episode) {
  crdt::for_each_below(document, "r/" + slot, [&](const auto& path, auto, std::string_view name) {
    const auto firing = episode.firings.find(FiringId::from_text(name).value_or(FiringId{}));
    if (firing == episode.firings.end()) return;
    firing->second.end = unpack<crdt::WallTime>(document.winner(path)->value);
  });
}

void add_opening(Group& group, const Episode& found, const crdt::Document& document,
                 const crdt::Leaf& opening) {
  const auto record = unpack<EpisodeRecord>(opening.value);
  auto episode = std::ranges::find(group.episodes, found.incident, &Episode::incident);
  if (episode == group.episodes.end()) {
    episode = group.episodes.insert(episode, found);
    episode->record = record;
  } else {
    episode->record.start = std::min(episode->record.start, record.start);
    episode->record.known += record.known;
  }
  const std::string slot = opening.path.substr(2);
  if (!episode->slots.contains(slot)) read_slot(document, slot, *episode);
}

}  // namespace

crdt::Bytes Demand::encode() const {
  crdt::ByteWriter out;
  out.length_prefixed(severity)
      .length_prefixed(rule.playbook)
      .length_prefixed(rule.lead)
      .length_prefixed(rule.workspace);
  out.varint(rule.is_private ? 1 : 0);
  out.varint(rule.roles.size());
  for (const auto& [role, user] : rule.roles) out.length_prefixed(role).length_prefixed(user);
  return out.take();
}

Demand Demand::decode(crdt::BytesView bytes) {
  crdt::ByteReader in(bytes);
  Demand demand;
  Rule& rule = demand.rule;
  for (std::string* text : {&demand.severity, &rule.playbook, &rule.lead, &rule.workspace}) {
    *text = in.length_prefixed();
  }
  rule.is_private = in.varint() != 0;
  for (std::uint64_t left = in.varint(); left > 0 && !in.bad(); --left) {
    const std::string role(in.length_prefixed());
    rule.roles[role] = in.length_prefixed();
  }
  return demand;
}

bool Group::knows(const FiringId& id) const {
  return std::ranges::any_of(episodes, [&](const Episode& episode) {
    return episode.firings.contains(id) || episode.seen_flags.contains(id.text());
  });
}

Episode* Group::open_episode() {
  const auto found = std::find_if(episodes.rbegin(), episodes.rend(),
                                  [](const Episode& episode) { return !episode.closed_at; });
  return found == episodes.rend() ? nullptr : &*found;
}

std::string group_key(std::initializer_list<std::string_view> parts) {
  return documents::kAlertGroup.key(crdt::to_string(crdt::request_id_of(parts)));
}

crdt::Result<std::optional<Episode>> load_episode(FeatureContext& context, ChannelId id) {
  const auto found = follow_merged(context, id);
  if (!found) return found.error();
  const crdt::Document& document = found->second;
  const auto has_group = [](const crdt::Document& one) { return !one.at(kGroupPath).empty(); };
  const auto is_episode =
      found->first == id ? has_group(document) : context.inspect(id.incident_key(), has_group);
  if (!is_episode) return is_episode.error();
  if (!*is_episode || document.empty()) return std::optional<Episode>();
  id = found->first;
  const Incident incident = read_incident(document, id);
  return std::optional(
      Episode{.incident = id,
              .record = {},
              .closed_at = closing_time(document, incident, context.cutoff().of(id.incident_key())),
              .declared = incident.declared,
              .seen_flags = read_seen_flags(document),
              .follows_alerts = !document.at(kFollowsAlertsPath).empty(),
              .has_recovered = incident.resolved() && !incident.archived &&
                               incident.phase.shown->origin.author == kPagerActor});
}

crdt::Result<Group> load_group(FeatureContext& context, const std::string& key) {
  const auto document = context.copy_of(key);
  if (!document) return document.error();
  Group group{key, {}};
  for (const auto& [name, leaves] : document->groups()) {
    if (!name.starts_with("e/")) continue;
    const auto id = ChannelId::from_name(unpack<EpisodeRecord>(leaves.front().value).workspace +
                                         name.substr(1));
    if (!id) continue;
    const auto found = load_episode(context, *id);
    if (!found) return found.error();
    if (!*found) continue;
    for (const crdt::Leaf& opening : leaves) add_opening(group, **found, *document, opening);
  }
  for (Episode& episode : group.episodes) {
    for (const std::string& slot : episode.slots) read_ends(*document, slot, episode);
  }
  std::ranges::stable_sort(group.episodes, {}, [](const Episode& one) { return one.record.start; });
  return group;
}

void keep_newest_episodes(crdt::Edit& edit, std::size_t count) {
  const crdt::Document& document = edit.document();
  std::set<std::pair<crdt::LwwTimestamp, std::string>, std::greater<>> openings;
  for (const auto& [name, leaves] : document.groups()) {
    if (name.starts_with("e/")) openings.emplace(leaves.front().timestamp, name.substr(1));
  }
  std::set<std::string, std::less<>> kept;
  for (const auto& [timestamp, slot] : openings) {
    if (kept.size() < count) kept.insert(slot);
  }
  for (const auto& [name, leaves] : document.groups()) {
    if (kept.contains(std::string_view(name).substr(1))) continue;
    for (const crdt::Leaf& leaf : leaves) {
      if (&leaf == document.winner(leaf.path)) edit.remove(leaf.path);
    }
  }
}

}  // namespace slack::alerts
