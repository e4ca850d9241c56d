#include "slack/incident/links/merge.h"

#include <algorithm>
#include "crdt/document/path.h"
#include "slack/incident/model/incident.h"
#include "slack/incident/model/tasks.h"
#include "slack/incident/vocabulary/alert_source.h"

namespace slack::incident {
namespace {

// Requests for background work are left out. Their removal cannot be copied, so they would return.
bool is_merged_path(std::string_view path) {
  if (path.starts_with("m/")) return !path.ends_with("/task");
  return path.starts_with("t/") ||
         (path.starts_with("i/") && path != kWantedPath && path != kChannelNamePath);
}

// The later value wins, except that an incident of alerts begins with its first declaration.
bool replaces_in_merge(const crdt::Leaf& leaf, const crdt::Leaf& held) {
  const bool by_alert = is_alert_source(leaf.stamp.author) && leaf.path == "i/declared";
  return by_alert ? held.value == kOn && leaf.rank < held.rank : leaf.rank > held.rank;
}

bool are_rivals(const crdt::Leaf& one, const crdt::Leaf& other) {
  const auto id = FieldId::from_path(one.path);
  return id && id->kind != FieldKind::kText &&
         (shows_conflicts(id->kind) || id->kind == FieldKind::kSection) &&
         one.value != other.value && std::min(one.rank, other.rank) > crdt::kLowestRank;
}

void copy_fields(const crdt::Document& source, crdt::Edit& edit, bool keep_rivals) {
  const crdt::Document& target = edit.document();
  for (const auto& [name, leaves] : source.groups()) {
    for (const crdt::Leaf& leaf : leaves) {
      if (!is_merged_path(leaf.path) || &leaf != read_field(source, leaf.path).shown) continue;
      const crdt::Leaf* held = target.winner(leaf.path);
      const bool rivals = keep_rivals && held != nullptr && are_rivals(*held, leaf);
      if (!rivals && held != nullptr && !replaces_in_merge(leaf, *held)) continue;
      edit.write_ranked(leaf.path, leaf.value, leaf.rank, leaf.stamp);
      if (!rivals) continue;
      for (const crdt::Leaf& own : target.at(leaf.path)) edit.keep(own.dot);
    }
  }
  const std::uint32_t number = highest_task_number(source);
  if (number > highest_task_number(target)) edit.write(kNumberPath, std::to_string(number));
}

void mark_merged(FeatureContext& context, const ChannelId& id, const std::string& into) {
  context.update(id.incident_key(), context.slack_time(), [&](crdt::Edit& edit) {
    if (read_field(edit.document(), kMergedPath).value() == into) return;
    into.empty() ? edit.remove(kMergedPath) : edit.write(kMergedPath, into);
  });
}

}  // namespace

bool absorb(FeatureContext& context, const ChannelId& source, const ChannelId& target,
            Differences differences) {
  const auto document = context.copy_of(source.incident_key());
  if (!document) return false;
  std::vector<ChannelId> sources = sources_of(*document);
  sources.push_back(source);
  const std::string key = target.incident_key();
  auto edit = context.edit(key, {context.unique_id(), {}, context.slack_time()});
  if (!edit) return false;
  const std::vector<ChannelId> known = sources_of(edit->document());
  // A later merge must not bring back a conflict that has been settled.
  const bool first = std::ranges::count(known, source) == 0;
  copy_fields(*document, *edit, first && differences == Differences::kBecomeConflicts);
  for (const ChannelId& id : sources) {
    if (id != target && std::ranges::count(known, id) == 0)
      edit->write(std::string(kSourcesPath) + '/' + id.name(), "");
  }
  return edit->empty() || context.commit({{{key, edit->finish()}}, {}});
}

void merge_incidents(FeatureContext& context, const std::vector<ChannelId>& incidents,
                     Differences differences) {
  if (incidents.size() < 2) return;
  const ChannelId& target = incidents.front();
  mark_merged(context, target, "");
  for (const ChannelId& source : incidents) {
    if (source != target && absorb(context, source, target, differences)) {
      mark_merged(context, source, target.name());
    }
  }
}

}  // namespace slack::incident
