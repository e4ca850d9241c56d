// The workload of a fault run: users whose commands are delivered as Slack and a load balancer
// would deliver them. An unanswered command is retried on another peer, or again on the balancer.
//
// Each thread has its own random stream from the seed. The interleaving is not deterministic. Rooms
// are filled one after another. Changes target only tasks that were added in a single attempt, by a
// label with its suffix, so no label is ambiguous. Half of the commands are signed again for each
// retry.
//
// finish() and the destructor join the threads.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "crdt/base/result.h"
#include "crdt/base/rng.h"
#include "node/net/http_client.h"
#include "tests/cluster/faults/history.h"

namespace tests {

// Where commands are sent: each peer's Slack listener, or a single balancer. Listeners are numbered
// from 1, like peers. Peer n has the nth letter as its task-number suffix.
struct Listeners {
  int count = 0;
  std::string signing_secret;
  std::function<std::uint16_t(int listener)> port;
  // Returns the peer that answered.
  std::function<int(int listener, const node::HttpAnswer&)> peer;
};

class People {
 public:
  static constexpr int kPeople = 4;          // Enough for concurrent requests on two cores.
  static constexpr int kTasksPerRoom = 8;    // Typical for an incident, and fits in one list.
  static constexpr int kChangesPerTask = 8;  // Of each kind. A list shows at most ten assignees.
  static constexpr int kTriesMax = 4;

  static constexpr std::chrono::seconds kAnswerWithin{3};  // Slack's timeout.

  People(Listeners listeners, History& history, std::uint64_t seed);
  ~People() { finish(); }

  People(const People&) = delete;
  People& operator=(const People&) = delete;

  void finish();
  // While paused, nobody begins another command.
  void set_paused(bool paused);

  [[nodiscard]] std::vector<std::string> rooms() const;

  // Waits until `commands` more commands have finished their attempts.
  void wait_for_commands(int commands) const;

 private:
  struct Task {
    std::string room;
    std::string job;
    std::string label;
    int assigns = 0;
    int rewordings = 0;
  };

  void work(std::uint64_t seed);
  [[nodiscard]] TypedCommand draw_command(crdt::Rng& rng);
  [[nodiscard]] TypedCommand draw_add();
  void send_command(crdt::Rng& rng, TypedCommand command);
  bool try_once(History::Handle handle, int listener, const node::HttpCall& call,
                bool& was_forwarded_again);
  void remember(const TypedCommand& added);

  const Listeners listeners_;
  History& history_;
  std::atomic<bool> done_{false};
  std::atomic<bool> paused_ = false;
  std::atomic<int> sent_count_{0};
  mutable std::mutex mutex_;
  int markers_ = 0;  // The counter that makes names, assignees and texts unique within a run.
  int jobs_ = 0;
  std::vector<Task> tasks_;
  std::vector<std::thread> threads_;  // Declared last, because they use the members above.
};

// Returns the reply to `/ir list all` at this port, as text.
[[nodiscard]] crdt::Result<std::string> list_of(std::uint16_t port, const std::string& secret,
                                                const std::string& room);

}  // namespace tests
