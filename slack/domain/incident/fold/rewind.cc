#include "slack/domain/incident/fold/rewind.h"

#include <map>
#include <tuple>

#include "crdt/document/edit.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/fold/task_index.h"

namespace slack::incident {
namespace {

struct PastValue {
  FieldId field;
  std::string value;
  const Activity* source = nullptr;  // Null if the event that wrote the value has expired.
  bool replaced = false;             // A later event has changed the field.
};

using PastValues = std::map<std::string, PastValue>;  // By path.

std::optional<FieldId> field_changed_by(const Event& event, const TaskIndex& tasks) {
  std::optional<FieldId> field = event.field();
  if (event.type == EventType::kTaskAdded) field = FieldId{FieldKind::kText};
  if (event.type == EventType::kConflictSettled) field = FieldId::from_path(event.subject);
  if (!field || !is_task_field(field->kind)) return field;
  const Task* task = tasks.find(event);
  if (task == nullptr) return std::nullopt;
  field->task = task->id;
  return field;
}

PastValues find_past_values(const History& history, const TaskIndex& tasks, crdt::WallTime time) {
  PastValues values;
  for (const Activity& activity : history) {
    for (const Event& event : activity.events) {
      const auto field = field_changed_by(event, tasks);
      if (!field) continue;
      if (effective_time(activity) <= time) {
        values[field->path()] = {*field, event.after, &activity};
      } else {
        values.try_emplace(field->path(), PastValue{*field, event.before}).first->second.replaced =
            true;
      }
    }
  }
  return values;
}

void write_past_value(crdt::Edit& edit, const std::string& path, const PastValue& past) {
  const Activity* source = past.source;
  const crdt::LwwTimestamp timestamp =
      source ? crdt::LwwTimestamp{source->time.time_since_epoch().count()} : edit.time();
  const crdt::Origin origin = source ? crdt::Origin{source->request, source->actor} : edit.origin();
  if (past.field.kind != FieldKind::kText)
    return edit.write_with_timestamp(path, past.value, timestamp, origin);
  if (past.value.empty()) return;  // An Entry (model/legacy.h) does not have it.
  edit.write_with_timestamp(path, plain_text(past.value).substr(0, crdt::kValueBytesMax), timestamp,
                            origin);
  edit.write_with_timestamp(markup_path(past.field.task), past.value, timestamp, origin);
}

}  // namespace

crdt::Document rewind(const crdt::Document& document, const History& history, crdt::WallTime time) {
  const TaskIndex tasks(document);
  crdt::Edit edit(document, crdt::ReplicaId{1}, {}, {time.time_since_epoch().count()});
  for (const auto& [path, past] : find_past_values(history, tasks, time)) {
    if (past.replaced) write_past_value(edit, path, past);
  }
  for (const Task& task : tasks.all()) {
    if (crdt::WallTime(task.header.created) <= time) continue;
    edit.write(FieldId{FieldKind::kRemoved, std::string(task.id)}.path(), std::string(kOn));
  }
  crdt::Document past = document;
  std::ignore = past.apply(edit.finish());
  return past;
}

}  // namespace slack::incident
