// Traffic: delivers a plan's commands as Slack and its load balancer do, and tells the Oracle.
//
// Shape    a command goes to one peer; while nobody answers it, to the next ones, at once, a minute
//          and five minutes later. Doubles go out whatever was answered. Nobody presses a button
//          that the board does not have.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "simulation/check/oracle.h"
#include "simulation/cluster/cluster.h"
#include "simulation/plan/plan.h"
#include "slack/fake/workspace.h"

namespace simulation {

class Traffic {
 public:
  Traffic(const Plan& plan, Cluster& cluster, Scheduler& scheduler, Coverage& coverage,
          Oracle& oracle, std::function<bool()> fault_free);

  void schedule();

  // What waits for its next attempt goes out now, and later ones without a pause.
  void expedite();

  [[nodiscard]] bool idle() const { return open_ == 0; }
  [[nodiscard]] std::uint64_t answered() const { return answered_; }
  [[nodiscard]] std::uint64_t unanswered() const { return unanswered_; }

 private:
  struct Attempt {
    bool over = false;
    Time sent{};
    crdt::WallTime asked{};   // As it was signed.
    bool fault_free = false;  // As it was sent.
    Oracle::Expectation expectation;
    std::set<crdt::Dot> conflicting;  // Values that the command settles, as it was sent.
    std::size_t ephemerals_before =
        0;  // Messages in the channel for who pressed alone, as it was sent.
  };

  void deliver(std::size_t command, std::optional<std::size_t> attempt, const Delivery& delivery);
  void on_answer(std::size_t command, std::optional<std::size_t> attempt, NodeIndex node,
                 const Attempt& state, const node::HttpReply& reply);
  [[nodiscard]] Oracle::StoredAt kept(std::size_t command, NodeIndex node, const Attempt& state);
  [[nodiscard]] bool holds(NodeIndex node, std::size_t command, crdt::WallTime asked);
  [[nodiscard]] bool ambiguous(std::size_t command, NodeIndex node);
  void failed(std::size_t command, std::optional<std::size_t> attempt);
  void observe(const node::HttpReply& reply);
  [[nodiscard]] std::set<crdt::Dot> conflicting(std::size_t command, NodeIndex node,
                                                crdt::WallTime asked);
  void expect_propagation(std::size_t command, NodeIndex node, crdt::WallTime asked);
  void sign_when_typed(std::size_t command);
  [[nodiscard]] bool pressed(std::size_t command) const {
    return plan_.commands[command].board_age.has_value();
  }
  // The board had no such button as somebody looked for it.
  [[nodiscard]] bool button_missing(std::size_t command) const {
    return pressed(command) && !button_blocks_.contains(command);
  }
  void look_at_board(std::size_t command);
  [[nodiscard]] std::size_t ephemeral_count(std::size_t command) const;
  void expect_explanation(std::size_t command, NodeIndex node, std::size_t ephemerals_before);
  [[nodiscard]] const slack::fake::SignedRequest& sign(std::size_t command, bool again,
                                                       slack::fake::SignedRequest& fresh);

  const Plan& plan_;
  Cluster& cluster_;
  Scheduler& scheduler_;
  Coverage& coverage_;
  Oracle& oracle_;
  std::function<bool()> fault_free_;  // Nothing is broken, and nobody is busy with what was.
  bool checks_propagation_;  // Links are fast, and third peers' offers late enough to hide nothing.
  slack::fake::SlackWorkspace slack_;
  std::map<std::size_t, std::string> button_blocks_;  // What stood beside the buttons, by command.
  std::map<std::size_t, slack::fake::SignedRequest> signed_;  // First deliveries, by command.
  std::map<std::size_t, std::size_t> paused_;                 // Command to the attempt that waits.
  std::uint64_t open_ = 0;
  std::uint64_t answered_ = 0;
  std::uint64_t unanswered_ = 0;
  int explanations_due_ = 0;  // To people who pressed a button in vain, lately.
  bool expedited_ = false;
};

}  // namespace simulation
