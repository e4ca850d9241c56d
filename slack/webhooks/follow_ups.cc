#include "slack/webhooks/follow_ups.h"

#include <map>
#include <string>
#include <utility>

namespace slack::webhooks {
namespace {

class FollowUpFold {
 public:
  FollowUpFold(const ChannelId& incident, crdt::WallTime since)
      : incident_(incident), since_(since) {}

  void add(const Activity& activity) {
    for (const Event& event : activity.events) apply(event);
    for (std::size_t i = 0; i < activity.events.size(); ++i) {
      const Event& event = activity.events[i];
      if (!event.task.empty() && concerns_follow_ups(event.type)) report(activity, event, i);
    }
    // The peer that resolved the incident may not have known all of its tasks.
    for (std::size_t i = 0; i < activity.events.size(); ++i) {
      if (activity.events[i].type != EventType::kResolved) continue;
      for (const auto& [id, task] : tasks_) {
        if (task.open()) report(activity, {EventType::kFollowUpCreated, id, task.label}, i);
      }
    }
  }

  std::vector<Message> messages;

 private:
  struct TaskState {
    std::string label;
    bool finished = false;
    bool removed = false;
    bool follow_up = false;
    bool announced = false;  // There is a followup.created for it.
    bool reported_open = true;

    [[nodiscard]] bool open() const { return !finished && !removed; }
  };

  void apply(const Event& event) {
    if (event.type == EventType::kResolved) resolved_ = true;
    if (event.type == EventType::kReopened) resolved_ = false;
    if (event.task.empty() || !concerns_follow_ups(event.type)) return;
    TaskState& task = tasks_[event.task];
    task.label = event.label;
    if (event.type == EventType::kTaskFinished) task.finished = true;
    if (event.type == EventType::kTaskReopened) task.finished = false;
    if (event.type == EventType::kTaskRemoved) task.removed = true;
    if (event.type == EventType::kTaskRestored) task.removed = false;
  }

  void report(const Activity& activity, const Event& event, std::size_t index) {
    TaskState& task = tasks_.at(event.task);
    const auto emit = [&](std::string_view type, const std::string& occasion) {
      messages.push_back({crdt::request_id_of({incident_.name(), occasion, type, event.task}), type,
                          incident_, reduced_to(activity, event), index});
    };
    const bool listed = event.type == EventType::kFollowUpCreated;
    if (!task.announced && (listed || (resolved_ && task.open()))) {
      task.follow_up = task.reported_open = true;
      task.announced = activity.time >= since_;
      if (task.announced) emit(kFollowUpCreated, "");
    }
    if (task.follow_up && std::exchange(task.reported_open, task.open()) != task.open()) {
      emit(task.open() ? kFollowUpReopened : kFollowUpFinished, to_string(activity.request));
    }
  }

  const ChannelId& incident_;
  crdt::WallTime since_;
  bool resolved_ = false;
  std::map<std::string, TaskState> tasks_;
};

}  // namespace

bool concerns_follow_ups(EventType type) {
  return type == EventType::kResolved || type == EventType::kFollowUpCreated ||
         type == EventType::kTaskAdded || type == EventType::kTaskFinished ||
         type == EventType::kTaskReopened || type == EventType::kTaskRemoved ||
         type == EventType::kTaskRestored;
}

std::vector<Message> follow_up_messages(const ChannelId& incident, const History& history,
                                        crdt::WallTime since) {
  FollowUpFold fold(incident, since);
  for (const Activity& activity : history) {
    if (!activity.command) fold.add(activity);  // A typed command does not name its tasks by id.
  }
  return std::move(fold.messages);
}

}  // namespace slack::webhooks
