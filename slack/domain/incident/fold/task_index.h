// Finds the task that an event concerns.
#pragma once

#include <map>
#include <string_view>

#include "slack/domain/incident/model/events.h"
#include "slack/domain/incident/model/tasks.h"

namespace slack::incident {

class TaskIndex {
 public:
  // The document must outlive the index and stay unchanged.
  explicit TaskIndex(const crdt::Document& document) : list_(read_tasks(document)) {
    for (const Task& task : list_.tasks) {
      by_id_.emplace(task.id, &task);
      by_number_.emplace(task.header.number, &task);
    }
  }
  TaskIndex(const TaskIndex&) = delete;
  TaskIndex& operator=(const TaskIndex&) = delete;

  [[nodiscard]] const std::vector<Task>& all() const { return list_.tasks; }

  // Returns nullptr if the event has no task, or if its task has been purged.
  [[nodiscard]] const Task* find(const Event& event) const {
    if (const auto found = by_id_.find(event.task); found != by_id_.end()) return found->second;
    const auto ref = event.task.empty() ? parse_ref(event.label) : std::nullopt;
    if (!ref) return nullptr;
    for (auto [at, end] = by_number_.equal_range(ref->number); at != end; ++at) {
      const Task& task = *at->second;
      if ((ref->suffix == 0 || ref->suffix == task.header.suffix) && task.id.starts_with(ref->id)) {
        return &task;
      }
    }
    return nullptr;
  }

 private:
  TaskList list_;
  std::map<std::string_view, const Task*> by_id_;
  std::multimap<std::uint32_t, const Task*> by_number_;
};

}  // namespace slack::incident
