#include "slack/domain/incident/links/merge.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "crdt/document/path.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/postmortem_parts.h"
#include "slack/domain/incident/model/restatements.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/model/work_marks.h"
#include "slack/domain/incident/vocabulary/alert_source.h"

namespace slack::incident {
namespace {

// Requests for background work are left out. Their removal cannot be copied, so they would return.
bool is_merged_path(std::string_view path) {
  if (path.starts_with("m/")) return !path.ends_with("/task");
  return path.starts_with("t/") || path.starts_with(kRestatementPrefix) ||
         path.starts_with(kWorkMarkPrefix) ||
         (path.starts_with("i/") && path != kWantedPath && path != kChannelNamePath);
}

// The later value wins, except that an incident of alerts begins with its first declaration.
bool replaces_in_merge(const crdt::Leaf& leaf, const crdt::Leaf& held) {
  const bool by_alert = is_alert_source(leaf.origin.author) && leaf.path == "i/declared";
  return by_alert ? held.value == kOn && leaf.timestamp < held.timestamp
                  : leaf.timestamp > held.timestamp;
}

bool holds_copy(const crdt::Document& document, const crdt::Leaf& leaf) {
  return std::ranges::any_of(document.at(leaf.path), [&](const crdt::Leaf& held) {
    return held.timestamp == leaf.timestamp && held.origin == leaf.origin &&
           held.value == leaf.value;
  });
}

void add_sibling(crdt::Edit& edit, const crdt::Leaf& leaf) {
  if (holds_copy(edit.document(), leaf)) return;
  edit.write_with_timestamp(leaf.path, leaf.value, leaf.timestamp, leaf.origin);
  for (const crdt::Leaf& own : edit.document().at(leaf.path)) edit.keep(own.dot);
}

// Whether both values are kept, as if they had been written to one document concurrently.
bool are_rivals(const crdt::Leaf& one, const crdt::Leaf& other) {
  if (one.path.starts_with(kWorkMarkPrefix)) return true;
  if (one.path == "i/declared") {
    return one.value == other.value &&
           !(is_alert_source(one.origin.author) && is_alert_source(other.origin.author));
  }
  const auto id = FieldId::from_path(one.path);
  return id && id->kind != FieldKind::kText &&
         (shows_conflicts(id->kind) || id->kind == FieldKind::kSection) &&
         one.value != other.value &&
         std::min(one.timestamp, other.timestamp) > crdt::kCreationTimestamp;
}

// One leaf stands for all versions of a section, if they fit.
crdt::Leaf with_all_versions(const crdt::Document& source, crdt::Leaf leaf,
                             std::string_view section) {
  std::string joined = section_markup(source, section);
  if (joined.size() <= kMarkupBytesMax) leaf.value = std::move(joined);
  return leaf;
}

// Only the `first` merge of a source makes conflicts, because a later one would bring back those
// that have been settled. A section of the postmortem is never replaced by a different text.
void copy_fields(const crdt::Document& source, crdt::Edit& edit, bool first) {
  const crdt::Document& target = edit.document();
  const auto copy = [&](const crdt::Leaf& leaf, bool is_section) {
    const crdt::Leaf* held = target.winner(leaf.path);
    if (is_section && std::ranges::contains(target.at(leaf.path), leaf.value, &crdt::Leaf::value))
      return;
    if (holds_copy(target, leaf)) return;
    const bool replaces = held == nullptr || replaces_in_merge(leaf, *held);
    const bool may_conflict =
        is_section ? first || replaces : first && !crdt::injected(crdt::Bug::kMergeKeepsLaterValue);
    const bool rivals = may_conflict && held != nullptr && are_rivals(*held, leaf);
    if (rivals) return add_sibling(edit, leaf);
    if (replaces) edit.write_with_timestamp(leaf.path, leaf.value, leaf.timestamp, leaf.origin);
  };
  for (const auto& [name, leaves] : source.groups()) {
    for (const crdt::Leaf& leaf : leaves) {
      if (!is_merged_path(leaf.path) || &leaf != read_field(source, leaf.path).shown) continue;
      const auto id = FieldId::from_path(leaf.path);
      const bool is_section = id && id->kind == FieldKind::kSection;
      copy(is_section ? with_all_versions(source, leaf, id->subject) : leaf, is_section);
    }
  }
  const std::uint32_t number = highest_task_number(source);
  if (number > highest_task_number(target)) edit.write(kNumberPath, std::to_string(number));
}

// What an alert sets has the lowest timestamp, so that a person's value hides it. Someone who
// declared the incident again has not seen the alert's values, so these get a time, and with it a
// conflict. They stay in effect against the declaration itself, which one peer would have refused.
void add_unseen_alert_values(const crdt::Document& of_alert, const crdt::Document& of_person,
                             std::vector<crdt::Leaf>& leaves) {
  const crdt::Leaf* opening = of_alert.winner("i/declared");
  const crdt::Leaf* declaration = of_person.winner("i/declared");
  if (opening == nullptr || declaration == nullptr || is_alert_source(declaration->origin.author))
    return;
  const crdt::Leaf* title = of_person.winner("i/title");
  const bool is_explicit = title != nullptr && title->origin == declaration->origin;
  crdt::for_each_below(of_alert, "i", [&](const std::string& path, auto siblings, auto) {
    const crdt::Leaf* rival = read_field(of_person, path).shown;
    crdt::Leaf leaf = *read_field(of_alert, path, siblings).shown;
    if (rival == nullptr || leaf.timestamp != crdt::kCreationTimestamp) return;
    const bool stays = is_explicit && rival->origin == declaration->origin;
    leaf.timestamp = stays ? crdt::LwwTimestamp{rival->timestamp.micros + 1} : opening->timestamp;
    leaf.origin.request = crdt::request_id_of({"unseen", to_string(leaf.origin.request)});
    if (are_rivals(leaf, *rival)) leaves.push_back(std::move(leaf));
  });
}

// Returns what a first merge must keep besides the shown values of the source.
std::vector<crdt::Leaf> further_values(const crdt::Document& source, const crdt::Document& target) {
  std::vector<crdt::Leaf> leaves;
  if (crdt::injected(crdt::Bug::kMergeKeepsLaterValue)) return leaves;
  for (const Conflict& conflict : find_conflicts(source)) {
    for (const crdt::Leaf* rival : conflict.field.rivals) leaves.push_back(*rival);
    if (conflict.id.kind == FieldKind::kText)
      std::ranges::copy(source.at(markup_path(conflict.id.task)), std::back_inserter(leaves));
  }
  add_unseen_alert_values(source, target, leaves);
  add_unseen_alert_values(target, source, leaves);
  return leaves;
}

// Returns "" if the incident had no channel, or nothing to show there.
std::string channel_in_use(const crdt::Document& document, const ChannelId& id) {
  const Incident incident = read_incident(document, id);
  const bool was_shown = incident.declared || highest_task_number(document) > 0;
  return was_shown && incident.channel ? incident.channel->channel : "";
}

void mark_merged(FeatureContext& context, const ChannelId& id, const std::string& into) {
  context.update(id.incident_key(), context.slack_time(), [&](crdt::Edit& edit) {
    if (read_field(edit.document(), kMergedPath).value() == into) return;
    into.empty() ? edit.remove(kMergedPath) : edit.write(kMergedPath, into);
  });
}

}  // namespace

// Copies the earlier versions of the sections for which with_all_versions() has no room. An edit
// has one value for a path, so each takes its own.
bool copy_long_versions(FeatureContext& context, const crdt::Document& source, const ChannelId& id,
                        const ChannelId& target) {
  bool stored = true;
  for (const std::string_view section : sections_in_conflict(source)) {
    if (section_markup(source, section).size() <= kMarkupBytesMax) continue;
    for (const crdt::Leaf* version : section_versions(source, section)) {
      stored &= context.update(target.incident_key(), context.slack_time(), [&](crdt::Edit& edit) {
        const crdt::Document::Siblings held = edit.document().at(version->path);
        const bool is_first = !std::ranges::contains(sources_of(edit.document()), id);
        // A later merge must not bring back a version that has been settled.
        if (std::ranges::any_of(held, [&](const crdt::Leaf& own) {
              return own.value == version->value ||
                     (!is_first && own.timestamp > version->timestamp);
            })) {
          return;
        }
        add_sibling(edit, *version);
      });
    }
  }
  return stored;
}

ChannelId after_merges(FeatureContext& context, ChannelId id) {
  constexpr int kMergesFollowedMax = 8;  // Two sides of a partition can make a cycle.
  for (int merges = 0; merges < kMergesFollowedMax; ++merges) {
    const auto name = context.inspect(id.incident_key(), [](const crdt::Document& document) {
      return std::string(read_field(document, kMergedPath).value());
    });
    const auto target = name ? ChannelId::from_name(*name) : std::nullopt;
    if (!target) break;
    id = *target;
  }
  return id;
}

crdt::Result<std::pair<ChannelId, crdt::Document>> follow_merged(FeatureContext& context,
                                                                 ChannelId id) {
  auto document = context.copy_of(id.incident_key());
  if (document && !document->at(kMergedPath).empty()) {
    id = after_merges(context, std::move(id));
    document = context.copy_of(id.incident_key());
  }
  if (!document) return document.error();
  return std::pair(id, *std::move(document));
}

bool absorb(FeatureContext& context, const ChannelId& source, const ChannelId& target) {
  const auto document = context.copy_of(source.incident_key());
  if (!document || !copy_long_versions(context, *document, source, target)) return false;
  std::vector<ChannelId> sources = sources_of(*document);
  sources.push_back(source);
  const std::string key = target.incident_key();
  auto edit = context.edit(key, {context.unique_id(), {}, context.slack_time()});
  if (!edit) return false;
  const std::vector<ChannelId> known = sources_of(edit->document());
  const bool first = !std::ranges::contains(known, source);
  const auto further =
      first ? further_values(*document, edit->document()) : std::vector<crdt::Leaf>();
  copy_fields(*document, *edit, first);
  for (const ChannelId& id : sources) {
    if (id != target && !std::ranges::contains(known, id))
      edit->write(source_path(id), id == source ? channel_in_use(*document, id) : "");
  }
  if (!context.commit_edit(key, *edit)) return false;
  // An edit has one value for a path, so each of these takes its own.
  return std::ranges::all_of(further, [&](const crdt::Leaf& leaf) {
    return context.update(key, context.slack_time(),
                          [&](crdt::Edit& one) { add_sibling(one, leaf); });
  });
}

void merge_incidents(FeatureContext& context, const std::vector<ChannelId>& incidents) {
  if (incidents.size() < 2) return;
  const ChannelId& target = incidents.front();
  mark_merged(context, target, "");
  for (const ChannelId& source : incidents) {
    if (source != target && absorb(context, source, target)) {
      mark_merged(context, source, target.name());
    }
  }
}

}  // namespace slack::incident
