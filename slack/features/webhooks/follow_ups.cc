#include "slack/features/webhooks/follow_ups.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "slack/domain/incident/grammar/command.h"

namespace slack::webhooks {
namespace {

// Returns the field that the event wrote. Settling a conflict writes the shown value again.
std::optional<FieldId> written_field(const Event& event) {
  return event.type == EventType::kConflictSettled ? FieldId::from_path(event.subject)
                                                   : event.field();
}

bool writes_phase(const Event& event) { return written_field(event) == FieldId{FieldKind::kPhase}; }

// Whether the event adds a task, lists it as a follow-up, or can open or close it.
bool concerns_task_state(const Event& event) {
  if (event.type == EventType::kTaskAdded || event.type == EventType::kFollowUpCreated) return true;
  const auto field = written_field(event);
  return field && (field->kind == FieldKind::kStatus || field->kind == FieldKind::kRemoved);
}

// The value that a field has after the writes so far.
class ReplayedField {
 public:
  // Returns false if the write does not count: it repeats a request that another peer has handled,
  // or loses to a concurrent write that was requested later.
  bool write(const Activity& activity, const Event& event) {
    if (!requests_.insert(activity.request).second && activity.order != order_) return false;
    if (activity.time < time_ && event.before != value_) return false;
    value_ = event.after;
    time_ = activity.time;
    order_ = activity.order;
    return true;
  }

  [[nodiscard]] const std::string& value() const { return value_; }

 private:
  std::string value_;
  crdt::WallTime time_;
  CausalOrder order_;  // One activity can write a field several times.
  std::set<crdt::RequestId> requests_;
};

class FollowUpFold {
 public:
  FollowUpFold(const ChannelId& incident, const StatusSet& statuses, crdt::WallTime since)
      : incident_(incident), statuses_(statuses), since_(since) {}

  void add(const Activity& activity) {
    std::optional<std::size_t> resolution;
    for (std::size_t i = 0; i < activity.events.size(); ++i) {
      const Event& event = activity.events[i];
      if (concerns_task_state(event)) apply_to_task(activity, event);
      if (writes_phase(event) && phase_.write(activity, event) && resolved()) resolution = i;
    }
    for (std::size_t i = 0; i < activity.events.size(); ++i) {
      if (concerns_task_state(activity.events[i])) report(activity, activity.events[i], i);
    }
    if (!resolution) return;
    // The peer that resolved the incident may not have known all of its tasks.
    for (const auto& [id, task] : tasks_) {
      if (task.open()) report(activity, {EventType::kFollowUpCreated, id, task.label}, *resolution);
    }
  }

  std::vector<Message> messages;

 private:
  struct TaskState {
    std::string label;
    ReplayedField status;
    ReplayedField removed;
    bool finished = false;
    bool follow_up = false;
    bool announced = false;  // There is a followup.created for it.
    bool reported_open = true;

    [[nodiscard]] bool open() const { return !finished && removed.value() != kOn; }
  };

  [[nodiscard]] bool resolved() const { return phase_.value() == incident::kResolved; }

  void apply_to_task(const Activity& activity, const Event& event) {
    TaskState& task = tasks_[event.task];
    task.label = event.label;
    const auto field = written_field(event);
    if (!field) return;
    if (field->kind == FieldKind::kRemoved) {
      task.removed.write(activity, event);
    } else if (task.status.write(activity, event)) {
      // A type describes the change as its peer saw it. After a concurrent change, a mere
      // task.status_changed can also finish or reopen the task.
      task.finished = event.type == EventType::kTaskFinished ||
                      (event.type != EventType::kTaskReopened && statuses_.finished(event.after));
    }
  }

  void report(const Activity& activity, const Event& event, std::size_t index) {
    TaskState& task = tasks_.at(event.task);
    const auto emit = [&](std::string_view type, const std::string& occasion) {
      messages.push_back({crdt::request_id_of({incident_.name(), occasion, type, event.task}), type,
                          incident_, reduced_to(activity, event), index});
    };
    const bool listed = event.type == EventType::kFollowUpCreated;
    const bool opens = task.open() && !(task.follow_up && task.reported_open);
    if (!task.announced && (listed || (resolved() && opens))) {
      task.follow_up = task.reported_open = true;
      task.announced = activity.time >= since_;
      if (task.announced) emit(kFollowUpCreated, "");
    }
    if (task.follow_up && std::exchange(task.reported_open, task.open()) != task.open()) {
      emit(task.open() ? kFollowUpReopened : kFollowUpFinished, to_string(activity.request));
    }
  }

  const ChannelId& incident_;
  const StatusSet& statuses_;
  crdt::WallTime since_;
  ReplayedField phase_;
  std::map<std::string, TaskState> tasks_;
};

}  // namespace

bool concerns_follow_ups(const Event& event) {
  return concerns_task_state(event) || (writes_phase(event) && event.after == incident::kResolved);
}

std::vector<Message> follow_up_messages(const ChannelId& incident, const History& history,
                                        const StatusSet& statuses, crdt::WallTime since) {
  FollowUpFold fold(incident, statuses, since);
  for (const Activity& activity : history) {
    if (!activity.command) fold.add(activity);  // A typed command does not name its tasks by id.
  }
  return std::move(fold.messages);
}

}  // namespace slack::webhooks
