// Simulates `muster join` on an empty machine.
//
// The client runs as the machine's program. Like node/cli/cluster/join.cc, it uses gossip::Joiner
// to ask the token's sponsors in turn, and ends with an answer or an error. Ending the machine's
// program interrupts it.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "gossip/roster/join.h"
#include "simulation/cluster/machine.h"

namespace simulation {

class JoinClient : public std::enable_shared_from_this<JoinClient> {
 public:
  struct Parameters {
    gossip::Token token;
    gossip::JoinRequest request;
    gossip::PrivateKey identity;
  };
  // Called after each step of the exchange with `sponsor`.
  using OnStep = std::function<void(NodeIndex sponsor)>;
  // Starts the error message if no sponsor answered. The node may still have been admitted.
  static constexpr std::string_view kUnanswered = "no answer";
  using OnEnd = std::function<void(const crdt::Result<gossip::JoinAnswer>& answer)>;

  JoinClient(Machine& host, Network& network, Scheduler& scheduler, NodeIndex machine,
             Parameters parameters, const crdt::Rng::Seed& seed, OnStep on_step, OnEnd on_end);

  // REQUIRES that no node runs on the machine.
  void start();

 private:
  static constexpr Duration kAnswerWithin = 5s;

  void next(const std::string& why);
  void on(const node::Event& event);
  void take(const crdt::Bytes& bytes);
  void disconnect();
  void end(const crdt::Result<gossip::JoinAnswer>& answer);

  Machine& host_;
  Network& network_;
  Scheduler& scheduler_;
  NodeIndex machine_;
  Parameters parameters_;
  crdt::Rng rng_;
  OnStep on_step_;
  OnEnd on_end_;
  std::size_t sponsors_tried_ = 0;  // Includes the current sponsor.
  NodeIndex sponsor_ = 0;
  std::string failures_;
  std::optional<gossip::Joiner> joiner_;
  std::optional<gossip::LinkId> link_;
};

}  // namespace simulation
