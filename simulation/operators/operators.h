// Operators: carry out a plan's orders as the commands of `muster` do, over the nodes' admin API.
//
// Shape    an order is given to one peer that serves; refused or not answered, its author gives it
//          to the next, after some seconds, until somebody does it. What lost disks took back is
//          ordered again when all is healed.
// Laws     when all is healed every order can be carried out: a join that was broken off is run
//          again, with its token while that is good, and ends whole.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "simulation/audit/ledger.h"
#include "simulation/check/operator_checker.h"
#include "simulation/cluster/join_client.h"
#include "simulation/cluster/nemesis.h"
#include "simulation/cluster/store_view.h"
#include "simulation/plan/plan.h"

namespace simulation {

class Operators {
 public:
  // What the rest of a run must hear.
  struct Hooks {
    std::function<void(NodeIndex machine)> on_loss;  // Its disk may hold what nobody else has.
    std::function<void(NodeIndex joiner, NodeIndex sponsor)> on_join_step;
    std::function<void(const std::string& channel)> on_forget;
    std::function<void()> on_shared_suffix;  // Two nodes have it, or had.
  };

  Operators(const Plan& plan, Cluster& cluster, Scheduler& scheduler, Coverage& coverage,
            OperatorChecker& checker, Hooks hooks);

  void schedule();

  // All is healed: what was lost is ordered again, and nobody waits long any more.
  void expedite();

  // Has these nodes, which have converged, say who belongs to the cluster, and tries at each of
  // them every token that was revoked. The gatekeeper judges what they answer.
  void inspect(const std::vector<NodeIndex>& nodes);

  [[nodiscard]] bool idle() const { return open_ == 0; }
  // What is not carried out yet, and why.
  [[nodiscard]] std::string unfinished_steps() const;
  // Nobody came or went for so long that all have heard of it.
  [[nodiscard]] bool fault_free() const;
  // Those who were removed whatever they had, and may have it still.
  [[nodiscard]] const std::set<NodeIndex>& force_removed() const { return force_removed_; }

  struct Answer {
    int status = 0;  // 0: none came.
    nlohmann::json body;
    std::string cookie{};  // The name and value that it sets.

    [[nodiscard]] std::string error_text() const;  // As it was told.
  };
  using OnAnswer = std::function<void(const Answer&)>;
  struct Question {
    std::string method;
    std::string target;
    nlohmann::json body;
    std::string token = kOperatorToken;
    std::string idempotency_key{};
    std::string cookie{};  // Sent instead of the token.
  };
  void ask(NodeIndex peer, const Question& question, OnAnswer then);
  // Knows every request that ask() has sent, and its answer.
  [[nodiscard]] const AuditLedger& audit_ledger() const { return audit_ledger_; }

  // What is in files that somebody will import yet: a lost disk does not take it away.
  [[nodiscard]] std::vector<Outline> files_to_import() const;

 private:
  static constexpr Duration kExpeditedPause = 300ms;                 // Once all is healed.
  static constexpr Duration kRecoveryTime = Nemesis::kRecoveryTime;  // Of who comes or goes, too.

  struct State {
    std::size_t tries = 0;
    bool done = false;
    std::string last_error;  // Why it was not carried out at the last try.
    // Of joins.
    std::uint64_t folder = 0;
    std::vector<gossip::Token> tokens;  // That may have let it in already: each is tried again.
    std::size_t next_token = 0;
    std::string interruption;
    bool removes_previous_node = false;  // It removes who is there instead, until that is done.
    // Of removals: it was done before, and forgotten by all others.
    bool forced = false;
  };

  void execute(std::size_t step);
  void done(std::size_t step);
  void retry(std::size_t step, const std::string& why);
  // All is healed for so long that whatever anybody has heard of reached everybody.
  [[nodiscard]] bool fully_propagated() const;
  // Of those that serve, the one whose turn it is.
  [[nodiscard]] NodeIndex peer_for(std::size_t step) const;

  void invite(std::size_t step);
  using OnToken = std::function<void(const gossip::Token& token)>;
  void make_token(std::size_t step, const OnToken& then);
  [[nodiscard]] std::pair<gossip::Token, nlohmann::json> draw_token(std::size_t step,
                                                                    const nlohmann::json& roster);
  void join(std::size_t step);
  void join_with(std::size_t step, const gossip::Token& token);
  void refused(std::size_t step, const std::string& why);
  void wipe(NodeIndex machine);
  void set_up(std::size_t step, const gossip::Token& token, const gossip::JoinAnswer& answer);

  [[nodiscard]] bool runs_on(NodeIndex machine, const gossip::PublicKey& node) const;
  void change_state(std::size_t step, gossip::RosterState state);
  void sign(std::size_t step, NodeIndex peer, const nlohmann::json& row, gossip::RosterState state,
            const char* target);
  void on_entry_accepted(std::size_t step, gossip::RosterState state, const crdt::Bytes& entry);

  void grant(std::size_t step);
  void revoke(std::size_t step);
  void use_token(std::size_t step);
  void forget(std::size_t step);

  // With a write concern that the dice choose. `holders` are the peers that the answer names, but
  // for the asked one if it has lost its disk since, and for others that lost theirs lately.
  using OnDurable = std::function<void(const Answer&, const std::vector<NodeIndex>& holders)>;
  void ask_and_wait(std::size_t step, NodeIndex peer, Question question, const OnDurable& then);

  void write_file(std::size_t step);
  void import_file(std::size_t step);

  void watch_drained(NodeIndex machine, const crdt::Bytes& entry, std::uint64_t version);
  [[nodiscard]] NodeIndex machine_of(std::size_t step) const;
  void repeat_step(std::size_t step, NodeIndex machine);
  [[nodiscard]] bool known_elsewhere(NodeIndex machine, const crdt::Bytes& entry);

  struct File {
    nlohmann::json lines;
    Outline outline;
  };

  const Plan& plan_;
  Cluster& cluster_;
  Scheduler& scheduler_;
  Coverage& coverage_;
  OperatorChecker& operator_checker_;
  Hooks hooks_;
  RandomStream random_;
  gossip::SigningSeed seed_;
  std::vector<State> states_;
  AuditLedger audit_ledger_;
  std::map<std::string, gossip::Token> tokens_;
  std::map<std::string, File> files_;
  // The entry that lets each machine's node in, or removed it, and the order that did it.
  std::map<NodeIndex, std::pair<crdt::Bytes, std::size_t>> entries_;
  std::map<char, gossip::PublicKey> suffixes_;
  std::set<NodeIndex> force_removed_;
  std::set<NodeIndex> joining_;                     // Somebody types `muster join` there.
  std::map<NodeIndex, gossip::PublicKey> leaving_;  // Whose removal is not confirmed.
  std::set<gossip::PublicKey> handing_over_;        // Those of them that are removed without force.
  std::set<NodeIndex> drained_;                     // No requests are sent there.
  std::map<NodeIndex, std::uint64_t> versions_;     // Of the latest entry signed about its node.
  std::size_t open_ = 0;
  std::uint64_t requests_sent_ = 0;
  std::uint64_t folders_ = 0;
  Time busy_until_{};
  std::optional<Time> expedited_;  // Since when.
};

}  // namespace simulation
