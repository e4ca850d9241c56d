// Invites nodes and lets them join, as `muster invite` and `muster join` do. An interrupted join is
// retried, with the same token while that is valid.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "simulation/cluster/join_client.h"
#include "simulation/operators/state_steps.h"
#include "simulation/operators/step_context.h"

namespace simulation {

class JoinSteps {
 public:
  // Records each admission in `decisions`.
  JoinSteps(const StepContext& run, const OperatorKeys& keys, StateSteps& state_steps,
            RosterDecisions& decisions);

  void invite(std::size_t step);
  void join(std::size_t step);

  // Prepares to repeat a join. Erases its machine, and makes the step remove `node` first. A peer
  // that is being removed can still hand over that node's entry, which would leave a dead member.
  void start_over(std::size_t step, const gossip::Member& node);

 private:
  struct Join {
    // The number of the node's data folder, which determines its key. 0 until assigned.
    std::uint64_t folder = 0;
    // Tokens that may have admitted the node. Each is tried again.
    std::vector<gossip::Token> tokens;
    std::size_t next_token = 0;
    std::string interruption;
    bool has_void_token = false;
    bool removes_previous_node = false;  // The join first removes the node that has its name.
    std::optional<gossip::Member> erased_node;  // Set until a peer has accepted its removal.
  };

  using OnToken = std::function<void(const gossip::Token& token)>;
  void make_token(std::size_t step, const OnToken& then);
  void join_with(std::size_t step, const gossip::Token& token);
  void refused(std::size_t step, const std::string& why);
  void wipe(NodeIndex machine);
  void set_up(std::size_t step, const gossip::Token& token, const gossip::JoinAnswer& answer);

  const StepContext& run_;
  StateSteps& state_steps_;
  RosterDecisions& decisions_;
  const OperatorKeys& keys_;
  std::map<std::size_t, Join> joins_;  // By step.
  std::map<std::string, gossip::Token> tokens_;
  std::map<char, gossip::PublicKey> suffixes_;
  std::set<NodeIndex> joining_;  // Machines on which `muster join` is running.
  std::uint64_t folders_ = 0;
};

}  // namespace simulation
