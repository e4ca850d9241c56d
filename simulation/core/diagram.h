// Records a run for the HTML report.
//
// Trace, Network and DiagramRecorder write node events, messages, store changes and clock samples
// into it. diagram_summary.h has the other parts. Recording does not change the run.
//
// Each list is bounded. The oldest entries are dropped first, because a run ends at its failure.
// Of partitions and boards, the first are kept.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "simulation/core/diagram_summary.h"
#include "simulation/core/virtual_time.h"

namespace simulation {

// An event or an effect of a node.
struct DiagramEvent {
  Time at{};
  std::size_t node = 0;
  std::string what;  // Its name in the Trace.
  std::string text;  // A readable form of its payload. May be empty.
};

// One send on a link. Links are encrypted, so only the size is known.
struct DiagramMessage {
  std::size_t from = 0;
  std::size_t to = 0;
  Time sent{};
  Time arrived{-1};  // kNever if it was lost, or still in flight when the run ended.
  std::size_t bytes = 0;
};

// A field of one store that changed its value.
struct DiagramChange {
  Time at{};
  std::size_t node = 0;
  std::string field;  // "<document key> <path>"
  std::string before;
  std::string after;           // Empty if the field was removed.
  bool after_restart = false;  // The change was found when the node stopped or restarted.
};

// All stores and clocks at one moment.
struct DiagramSample {
  Time at{};
  std::size_t digests = 0;            // The number of distinct store digests.
  std::vector<std::int64_t> skew_us;  // By node: how far its wall clock is ahead of Slack's.
};

class Diagram {
 public:
  static constexpr Time kNever{-1};
  // Each bound is about 3 MB of HTML, which browsers open quickly.
  static constexpr std::size_t kEventsMax = 30'000;
  static constexpr std::size_t kMessagesMax = 80'000;
  static constexpr std::size_t kChangesMax = 40'000;
  static constexpr std::size_t kSamplesMax = 20'000;
  static constexpr std::size_t kTextBytesMax = 600;  // For each event.
  static constexpr std::size_t kCommandsMax = 5'000;
  static constexpr std::size_t kPartitionsMax = 100;  // Each takes a read of all stores.
  static constexpr std::size_t kBoardsMax = 100;

  // --- Input from Trace and Network ---
  void on_step(Time time, std::size_t node, std::string_view what, std::string_view bytes);
  // Returns the message's id, which is never 0.
  [[nodiscard]] std::uint64_t on_send(Time time, std::size_t from, std::size_t to,
                                      std::size_t bytes);
  void on_arrival(Time time, std::uint64_t message);

  // --- Input from the workloads ---
  using CommandKey = std::tuple<Time, std::uint64_t, std::string>;  // Orders commands by time.
  void on_command(CommandKey key, DiagramCommand command);
  void on_reply(const CommandKey& key, DiagramCommand::Reply reply);

  // --- Input from DiagramRecorder ---
  void add(DiagramChange change);
  void add(DiagramSample sample);

  // The current values of each store, by field.
  using Fields = std::map<std::string, std::string>;
  std::vector<Fields> stores;

  std::vector<DiagramPartition> partitions;
  std::uint64_t partitions_left_out = 0;
  std::vector<DiagramPost> boards;
  std::uint64_t boards_left_out = 0;
  std::vector<DiagramPost> private_posts;            // The page bounds them for each person.
  std::map<std::string, std::string> channel_names;  // By id.

  // Returns "#name", or `id` if no name is known.
  [[nodiscard]] std::string channel_name(const std::string& id) const;
  [[nodiscard]] const std::map<CommandKey, DiagramCommand>& commands() const { return commands_; }
  [[nodiscard]] std::uint64_t commands_left_out() const { return commands_left_out_; }
  [[nodiscard]] const std::deque<DiagramEvent>& events() const { return events_; }
  [[nodiscard]] const std::deque<DiagramMessage>& messages() const { return messages_; }
  [[nodiscard]] const std::deque<DiagramChange>& changes() const { return changes_; }
  [[nodiscard]] const std::deque<DiagramSample>& samples() const { return samples_; }
  [[nodiscard]] std::uint64_t events_left_out() const { return events_left_out_; }
  [[nodiscard]] std::uint64_t messages_left_out() const { return first_message_ - 1; }
  [[nodiscard]] std::uint64_t changes_left_out() const { return changes_left_out_; }

 private:
  std::map<CommandKey, DiagramCommand> commands_;
  std::uint64_t commands_left_out_ = 0;
  std::deque<DiagramEvent> events_;
  std::deque<DiagramMessage> messages_;
  std::deque<DiagramChange> changes_;
  std::deque<DiagramSample> samples_;
  std::uint64_t events_left_out_ = 0;
  std::uint64_t changes_left_out_ = 0;
  std::uint64_t first_message_ = 1;  // The id of the oldest message kept.
};

}  // namespace simulation
