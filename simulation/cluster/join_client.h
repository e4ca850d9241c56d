// Joining: `muster join` on an empty machine of a run, over the simulated network.
//
// Shape    a program of that machine (Cluster::run_program): it asks the token's sponsors one after
//          the other with gossip::Joiner, as node/cli/cluster/join.cc does, and ends with an answer
//          or with why there is none. Whoever ends the program interrupts it.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "gossip/roster/join.h"
#include "simulation/cluster/cluster.h"

namespace simulation {

class JoinClient : public std::enable_shared_from_this<JoinClient> {
 public:
  struct Parameters {
    gossip::Token token;
    gossip::JoinRequest request;
    gossip::PrivateKey identity;
  };
  // Each time something has happened between the machine and this sponsor.
  using OnStep = std::function<void(NodeIndex sponsor)>;
  // An Error that begins so: no sponsor answered, and whether one let it in nobody knows.
  static constexpr std::string_view kUnanswered = "no answer";
  using OnEnd = std::function<void(const crdt::Result<gossip::JoinAnswer>& answer)>;

  JoinClient(Cluster& cluster, Scheduler& scheduler, NodeIndex machine, Parameters parameters,
             const crdt::Rng::Seed& seed, OnStep on_step, OnEnd on_end);

  // REQUIRES that no node runs there.
  void start();

 private:
  static constexpr Duration kAnswerWithin = 5s;

  void next(const std::string& why);
  void on(const node::Event& event);
  void take(const crdt::Bytes& bytes);
  void disconnect();
  void end(const crdt::Result<gossip::JoinAnswer>& answer);

  Cluster& cluster_;
  Scheduler& scheduler_;
  NodeIndex machine_;
  Parameters parameters_;
  crdt::Rng rng_;
  OnStep on_step_;
  OnEnd on_end_;
  std::size_t sponsors_tried_ = 0;  // Which sponsor, from 1.
  NodeIndex sponsor_ = 0;
  std::string failures_;
  std::optional<gossip::Joiner> joiner_;
  std::optional<gossip::LinkId> link_;
};

}  // namespace simulation
