// Delivers a plan's commands as Slack and a load balancer do, and reports them to the Oracle.
//
// A command goes to one peer. Without an answer, it is retried on other peers at once, after a
// minute and after five minutes. Duplicates are sent regardless of the answer. A press is skipped
// if the board lacks the button.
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
#include "simulation/replication/acknowledgement_checker.h"
#include "slack/fake/workspace.h"

namespace simulation {

class Traffic {
 public:
  Traffic(const Plan& plan, Cluster& cluster, Scheduler& scheduler, Coverage& coverage,
          Oracle& oracle, const AcknowledgementChecker& acknowledgements, const LossTracker& losses,
          std::function<bool()> fault_free);

  // Records commands and replies in `diagram`, unless it is null.
  void set_diagram(Diagram* diagram) { diagram_ = diagram; }
  void schedule();

  // Sends all waiting retries now, and later ones without Slack's pauses.
  void expedite();

  [[nodiscard]] bool idle() const { return open_ == 0; }
  [[nodiscard]] std::uint64_t answered() const { return answered_; }
  [[nodiscard]] std::uint64_t unanswered() const { return unanswered_; }

 private:
  struct Attempt {
    bool over = false;
    Time sent{};
    crdt::WallTime asked{};   // The timestamp of the signature.
    bool fault_free = false;  // When it was sent.
    Oracle::Expectation expectation;
    std::set<crdt::Dot> conflicting;  // The siblings that the command must resolve.
    // The channel's ephemeral messages for this user when it was sent.
    std::size_t ephemerals_before = 0;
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
  void expect_propagation(std::size_t command, NodeIndex node, const Attempt& state);
  [[nodiscard]] bool gets_pushes(NodeIndex sender, NodeIndex receiver, Time since) const;
  [[nodiscard]] crdt::Bytes timeline_key(std::size_t command, crdt::WallTime asked) const;
  void sign_when_typed(std::size_t command);
  [[nodiscard]] bool pressed(std::size_t command) const {
    return plan_.commands[command].board_age.has_value();
  }
  // Whether the command is a press of a button that the board did not have.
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
  Diagram* diagram_ = nullptr;
  Coverage& coverage_;
  Oracle& oracle_;
  const AcknowledgementChecker& acknowledgements_;
  const LossTracker& losses_;
  std::function<bool()> fault_free_;  // Whether no fault is active or recent.
  slack::fake::SlackWorkspace slack_;
  // By command: the block id of the pressed button.
  std::map<std::size_t, std::string> button_blocks_;
  std::map<std::size_t, slack::fake::SignedRequest> signed_;  // First deliveries, by command.
  std::map<std::size_t, std::size_t> paused_;  // By command: the attempt that is waiting.
  std::uint64_t open_ = 0;
  std::uint64_t answered_ = 0;
  std::uint64_t unanswered_ = 0;
  int explanations_due_ = 0;  // Recent presses that changed nothing.
  bool expedited_ = false;
};

}  // namespace simulation
