// Checks that the healthy members of a healed cluster become equal, and then idle.
#pragma once

#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

#include "simulation/check/archive.h"
#include "simulation/nemesis/nemesis.h"
#include "simulation/replication/acknowledgement_checker.h"

namespace simulation {

// Counts the periods of kQuiet in which a node writes. Each begins with a write, so that work which
// takes a few seconds counts once, whenever it begins.
struct WritingPeriods {
  std::size_t count = 0;
  Time last_ends_at{};

  void note_write(Time now);
};

class RecoveryChecker {
 public:
  // All references must outlive the checker.
  struct Context {
    Cluster& cluster;
    const Nemesis& nemesis;
    const LossTracker& losses;
    const AcknowledgementChecker& acknowledgements;
    const Archive& archive;
    const Scheduler& scheduler;
    Coverage& coverage;
    Verdict& verdict;
    std::function<void(Duration)> pass;  // Runs the cluster for some time, unless a check fails.
  };

  explicit RecoveryChecker(Context context) : context_(std::move(context)) {}

  // Returns the nodes that must agree at the end. Corrupted stores are left out. They are repaired
  // only when a read or a scrub finds the corruption, which may be after the run.
  [[nodiscard]] std::vector<NodeIndex> healthy_members() const;

  // Waits until their stores are equal. That may take kConvergeMax, and up to kSlowConvergeMax
  // after a fork or while a scan on slow links keeps advancing.
  // While a workload keeps the peers writing, they need never be equal. `has_caught_up` then says
  // whether each has all that any had at the start.
  void converge(const std::function<bool()>& has_caught_up = {});
  [[nodiscard]] Duration longest_convergence() const { return longest_convergence_; }

  // Checks that their stores stop changing and that links carry only probes.
  void check_quiescence();
  // Waits until their stores stop changing, so that no node has calls to Slack left.
  void wait_until_idle();
  // Waits until all nodes have purged the records below the latest cutoff. It moves once a minute.
  void wait_for_purge();

 private:
  [[nodiscard]] Time now() const { return context_.scheduler.now(); }
  [[nodiscard]] bool passing() const { return !context_.verdict.failure(); }
  [[nodiscard]] bool is_overdue(Time begin) const;
  // Returns each healthy member's number of commits.
  [[nodiscard]] std::vector<std::uint64_t> writes() const;
  // `periods` has an element for each healthy member.
  void pass_counting_writes(Duration time, std::vector<WritingPeriods>& periods);
  // `sent_before` is the number of bytes that the network had carried at `begin`.
  void check_links(Time begin, std::uint64_t sent_before);

  Context context_;
  Duration longest_convergence_{};
};

}  // namespace simulation
