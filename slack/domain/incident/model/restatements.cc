#include "slack/domain/incident/model/restatements.h"

#include <algorithm>
#include <functional>

#include "crdt/base/hash64.h"
#include "crdt/document/path.h"
#include "crdt/types/idempotency.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/runtime/feature/field_write.h"
#include "slack/runtime/feature/packed.h"

namespace slack::incident {
namespace {

// The leaf has no author, because that would make the sender a participant of the incident.
struct StoredRestatement {
  std::string actor;
  std::string value;
  Restatement::Condition condition = Restatement::Condition::kDiffers;

  static auto fields(auto& self) { return std::tie(self.actor, self.value, self.condition); }
};

std::string restatement_group(const FieldId& field) {
  return crdt::concat(kRestatementPrefix, crdt::escape_part(field.path()));
}

std::string restatement_path(const FieldId& field, Restatement::Condition condition) {
  return crdt::concat(restatement_group(field), "/", std::to_string(static_cast<int>(condition)));
}

// An assignment that follows `reassign` must not be undone by it.
void list_assignee(crdt::Edit& edit, const FieldId& field) {
  const std::string path =
      restatement_path({field.kind, field.task}, Restatement::Condition::kUnlisted);
  const crdt::Leaf* leaf = edit.written(path);
  if (leaf == nullptr) leaf = edit.document().winner(path);
  if (leaf == nullptr) return;
  auto stored = unpack<StoredRestatement>(leaf->value);
  if (!has_name(stored.value, field.subject)) stored.value += join_names({field.subject});
  crdt::Bytes value = pack(stored);
  if (value.size() > crdt::kValueBytesMax) return edit.remove(path);
  edit.write_with_timestamp(path, std::move(value), leaf->timestamp, leaf->origin);
}

bool is_ending_value(FieldKind kind, std::string_view value, const StatusSet& statuses) {
  if (kind == FieldKind::kStatus) return statuses.finished(value);
  return kind == FieldKind::kMark ? Mark::from_value(value).closes() : value == kResolved;
}

// Returns the fields that do not have what the restatement asks for.
std::vector<FieldId> disagreeing_fields(const crdt::Document& document, const FieldId& id,
                                        const StoredRestatement& stored,
                                        const StatusSet& statuses) {
  std::vector<FieldId> fields;
  if (stored.condition == Restatement::Condition::kUnlisted) {
    const auto task = find_task(document, id.task);
    for (const std::string& user : task ? task->assignees() : std::vector<std::string>()) {
      if (!has_name(stored.value, user)) fields.push_back({id.kind, id.task, user});
    }
  } else if (const crdt::Leaf* shown = read_field(document, id.path()).shown) {
    const bool applies = stored.condition == Restatement::Condition::kDiffers ||
                         is_ending_value(id.kind, shown->value, statuses);
    if (applies && value_of(document, id, *shown) != stored.value) fields.push_back(id);
  }
  return fields;
}

// A request takes effect once, although its retry can reach the other side of a partition.
bool was_applied_elsewhere(const crdt::Document& document, const crdt::Leaf& restatement) {
  const auto markers = crdt::markers_of(document, restatement.origin.request);
  return std::ranges::any_of(markers, [&](const crdt::Leaf& marker) {
    return marker.dot.replica != restatement.dot.replica;
  });
}

}  // namespace

void write_restatement(crdt::Edit& edit, const Restatement& restatement) {
  const crdt::Origin& origin = edit.origin();
  const crdt::Document& document = edit.document();
  const std::string path = restatement_path(restatement.field, restatement.condition);
  crdt::Bytes value =
      pack(StoredRestatement{origin.author, restatement.value, restatement.condition});
  const bool fits = path.size() <= crdt::kPathBytesMax && value.size() <= crdt::kValueBytesMax &&
                    document.estimated_size() <= crdt::Document::kBytesMax / 2;
  const crdt::Leaf* held = document.winner(path);
  const bool is_late =
      held != nullptr && (held->origin.request == origin.request || held->timestamp > edit.time());
  if (fits && !is_late)
    edit.write_with_timestamp(path, std::move(value), edit.time(), {origin.request, {}});
}

void supersede_restatements(crdt::Edit& edit, const FieldId& field) {
  if (const auto* group = edit.document().find_group(restatement_group(field))) {
    for (const crdt::Leaf& leaf : group->second) edit.remove(leaf.path);
  }
  if (field.kind == FieldKind::kAssignee) list_assignee(edit, field);
}

void withdraw_restatements(crdt::Edit& edit, const crdt::RequestId& request) {
  for (const auto* group : edit.document().groups_starting_with(kRestatementPrefix)) {
    for (const crdt::Leaf& leaf : group->second) {
      if (leaf.origin.request == request) edit.remove(leaf.path);
    }
  }
}

std::vector<MissedWrite> find_missed_writes(const crdt::Document& document,
                                            const StatusSet& statuses) {
  std::vector<MissedWrite> missed;
  for (const auto* group : document.groups_starting_with(kRestatementPrefix)) {
    const auto id = FieldId::from_path(
        crdt::unescape_part(std::string_view(group->first).substr(kRestatementPrefix.size())));
    if (!id) continue;
    for (const crdt::Leaf& leaf : group->second) {
      const auto stored = unpack<StoredRestatement>(leaf.value);
      const bool unassigns = stored.condition == Restatement::Condition::kUnlisted;
      for (const FieldId& field : disagreeing_fields(document, *id, stored, statuses)) {
        const crdt::LwwTimestamp changed = read_field(document, field.path()).shown->timestamp;
        // What an alert has set has no time, and may be the later of the two.
        if (changed == crdt::kCreationTimestamp || second_of(changed) > second_of(leaf.timestamp) ||
            was_applied_elsewhere(document, leaf)) {
          continue;
        }
        const crdt::RequestId& command = leaf.origin.request;
        missed.push_back({field, unassigns ? std::string(kOff) : stored.value, stored.actor,
                          time_of(leaf.timestamp),
                          crdt::RequestId{command.high ^ crdt::hash64(field.path()), command.low},
                          leaf.path});
      }
    }
  }
  std::ranges::stable_sort(missed, std::greater(), &MissedWrite::time);
  return missed;
}

}  // namespace slack::incident
