// Checks that the stores hold what users were told.
//
// The oracle is notified of every delivery and every answer. It checks single stores during the run
// and the converged state at the end. It derives the expected documents from the request records,
// which list what each request wrote and replaced, so it uses no vectors, deltas or fragments.
//
// An acknowledged change must be stored, unless the only disk that had it was lost or belongs to a
// node that never recovered.
//
// A person's plan may have commands whose writes the oracle cannot predict. Their changes must
// spread and be kept like any others. The checks that need a prediction are excused.
//
// These known limits of the product are not failures:
// - A request whose retry was signed again and handled on the other side of a partition has two
//   timeline records.
// - Both sides of a partition can assign one task number before they notice the partition. A
//   command with that bare number and its retry on the other side then change two tasks. This only
//   reaches a coverage point.
// - A corrupted store is not checked. It is repaired when a scrub finds the corruption.
// - After a disk is lost, a value may lack its request record or the reverse, because they
//   replicate separately. A store that lost its tasks may also assign a label again while the peers
//   that know the label are unreachable.
// - In a document that a hidden VM rollback has forked, one dot may have two values, an unrequested
//   later value may replace both, and part of a change may hide the rest. Its request records no
//   longer model it, so they are not compared. Its acknowledged changes must still be kept.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "simulation/check/command_log.h"
#include "simulation/check/lost_data.h"
#include "simulation/cluster/store_view.h"
#include "simulation/core/coverage.h"
#include "simulation/core/failure.h"
#include "simulation/plan/plan.h"
#include "slack/domain/incident/model/click.h"
#include "slack/fake/reply_facts.h"

namespace simulation {

class Oracle {
 public:
  // The caller keeps `affected` current.
  Oracle(const Plan& plan, Coverage& coverage, Verdict& verdict, const AffectedDocuments& affected);

  // --- Requests and answers ---
  // What a client may rely on when it sends a command to a node: everything that the node has
  // answered in the same store generation.
  struct Expectation {
    std::uint64_t store_generation = 0;
    std::size_t tasks = 0;  // The channel has at least this many.
    std::set<std::uint32_t> numbers;
    bool first = false;  // This is the command's first delivery to any node.
    // The command names a number that two tasks have on this node.
    bool needs_clarification = false;
  };
  // Where a change was stored when its answer arrived.
  struct StoredAt {
    // The answering node has it. For a button press: the press changed something.
    bool here = true;
    std::optional<NodeIndex> missing;  // A peer that lacks it, although all should have it.
    bool recorded = false;  // The answering node has a record of the unpredictable command.
  };
  [[nodiscard]] Expectation sent(std::size_t command, NodeIndex node,
                                 std::uint64_t store_generation, std::int64_t signed_second);
  // A request of the incident workload was sent. Only its number of timeline entries is checked.
  void sent(const crdt::RequestId& request, std::int64_t signed_second) {
    log_.signed_at[request].insert(signed_second);
  }
  void answered(Time at, std::size_t command, NodeIndex node, std::uint64_t store_generation,
                const Expectation& expectation, std::string_view body, const StoredAt& kept);
  // Fails the run: `node` did not get an acknowledged change in time, although there was no fault.
  void propagated_late(Time at, std::size_t command, NodeIndex node);
  // Fails the run: a user set a conflicting field to its visible value, and the conflict remains.
  void conflict_unresolved(Time at, std::size_t command, NodeIndex node);
  // Records the task state that the board showed next to the pressed button.
  void pressed(std::size_t command, slack::incident::Seen seen);
  // Fails the run: a button press changed nothing, and the user got no explanation.
  void press_unexplained(Time at, std::size_t command, NodeIndex node);
  // Returns the command's bare task number, if users were shown two tasks with that number.
  [[nodiscard]] std::optional<std::uint32_t> ambiguous_number(std::size_t command) const;

  // An operator has asked to forget the channel, which is then exempt from the checks.
  void channel_forgotten(const std::string& channel) { log_.forgotten_channels.insert(channel); }
  [[nodiscard]] bool is_forgotten(std::size_t command) const { return log_.is_forgotten(command); }
  [[nodiscard]] bool in_unpredictable_channel(std::size_t command) const {
    return log_.in_unpredictable_channel(command);
  }
  // Two nodes have this task-number suffix, so two tasks with it may have the same number.
  void suffix_shared(char suffix) { shared_suffixes_.insert(suffix); }

  // --- Stores ---
  // The store `node` is about to be lost. `others` are the stores that remain.
  void lost(const StoreView& node, const std::vector<Outline>& others);
  // Checks the invariants that hold in any store at any time.
  void check_store(Time at, NodeIndex node, const StoreView& view, std::uint64_t replicas);
  // Checks the state of the converged nodes. `rest` are the stores of permanently broken nodes.
  void check_converged(Time at, const StoreView& converged, const VisibleValues& shown,
                       const std::vector<StoreView>& rest);

  [[nodiscard]] std::uint64_t acknowledged() const { return log_.acknowledged.size(); }

 private:
  // What one node has shown of one channel, in one store generation.
  struct ShownTasks {
    std::uint64_t store_generation = 0;
    std::size_t added = 0;
    std::size_t tasks_max = 0;
    std::set<std::uint32_t> numbers;
  };

  void check_reads(Time at, std::size_t command, NodeIndex node, const Expectation& expectation,
                   const slack::fake::ReplyFacts& reply, bool excuse);
  void compare_answers(std::size_t command, NodeIndex node, std::uint64_t store_generation,
                       std::string_view body);
  void check_tie(Time at, std::size_t command, std::string_view winner, std::string_view body);
  void check_clarification(Time at, std::size_t command, std::string_view body);
  void check_answer(Time at, std::size_t command, NodeIndex node, const Expectation& expectation,
                    const StoredAt& kept);
  void check_tasks(Time at, const std::string& key, const std::string& where,
                   const DocumentView& document);
  void check_unique_labels(Time at, const std::string& key, const std::string& where,
                           const DocumentView& document);
  void check_dots(Time at, const std::string& key, const DocumentView& document);
  void check_timeline(Time at, const std::string& where, const StoreView& view);
  void fail(Time at, Check check, std::string detail);

  const Plan& plan_;
  Coverage& coverage_;
  Verdict& verdict_;
  CommandLog log_;
  LostData lost_;
  std::set<std::string, std::less<>> created_;  // Texts that exactly one command adds.
  std::map<std::pair<NodeIndex, std::string>, ShownTasks> shown_;
  using FirstAnswer = std::pair<std::uint64_t, std::string>;  // Store generation and body.
  // By command and node: the first answer in the latest store generation.
  std::map<std::pair<std::size_t, NodeIndex>, FirstAnswer> first_answers_;
  // How many added tasks have each channel and number.
  std::map<std::pair<std::string, std::uint32_t>, std::size_t> numbered_;

  std::map<std::pair<std::string, crdt::Dot>, crdt::Leaf> dots_;
  std::set<char> shared_suffixes_;
};

}  // namespace simulation
