// One incident that the notice feature is watching: examines it and makes its next call.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "slack/runtime/feature/backlog.h"
#include "slack/runtime/work/wait_list.h"
#include "slack/workspace/chat/notify/turn.h"

namespace slack::chat {

// Merges the channel's incidents: at once on the owner, and later on the other peers.
void request_merge(FeatureContext& context, Shared& shared, const std::string& channel);

class WatchedIncident {
 public:
  // What the incident waits for. If it is empty and no call is under way, the incident is done.
  struct Waits {
    std::optional<crdt::Instant> time;
    std::vector<work::Lane> lanes;
  };

  WatchedIncident(FeatureContext& context, Shared& shared, ChannelId id)
      : handle_{context, shared, memory_, std::move(id)} {}
  WatchedIncident(const WatchedIncident&) = delete;
  WatchedIncident& operator=(const WatchedIncident&) = delete;

  void changed(std::uint64_t row, bool incident_document);
  [[nodiscard]] Memory& memory() { return memory_; }

  // Starts a call if one is due and possible. `on_done` runs after it. REQUIRES !calling().
  [[nodiscard]] Waits examine(const work::LaneGate& opens_at, const std::function<void()>& on_done);
  [[nodiscard]] bool calling() const { return calling_; }
  // By severity, as of the last examination.
  [[nodiscard]] work::Priority priority() const { return priority_; }
  // Its position in a lane: when it last had a turn at Slack.
  [[nodiscard]] crdt::Instant queued_at() const { return queued_at_; }

  [[nodiscard]] std::optional<std::uint64_t> oldest_pending_row() const;
  void add_to(Backlog& backlog) const;

 private:
  struct Failure {
    int count = 0;
    crdt::Instant retry_at;
    ApiOutcome outcome;
  };

  void forward_merged_changes();
  void react_to(const Turn& turn);
  [[nodiscard]] Waits start_first(Turn& turn, const work::LaneGate& opens_at,
                                  const std::function<void()>& on_done);
  void record_result(const std::string& step, const ApiOutcome& outcome);

  Memory memory_;
  Handle handle_;
  std::map<std::string, Failure> failures_;  // By step name.
  std::uint64_t row_ = 0;                    // The newest log row, while its work is unfinished.
  crdt::Instant queued_at_ = handle_.context.now().steady;
  work::Priority priority_ = work::Priority::kNormal;
  bool document_changed_ = true;
  bool calling_ = false;
  bool has_steps_ = false;
  bool was_absent_ = false;
};

}  // namespace slack::chat
