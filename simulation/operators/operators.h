// Performs a plan's operator steps through the admin API, as the `muster` commands do.
//
// A step goes to one serving peer. After a refusal or a timeout, it is retried on the next peer a
// few seconds later, until it succeeds. Steps whose effect was lost with a disk are repeated after
// healing. A repeated join first removes the node that it replaces.
//
// After healing, every step must complete. An interrupted join is retried, with the same token
// while that is valid.
//
// Steps are identified by their index in the plan.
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
  // Notifications for the rest of the run.
  struct Hooks {
    // The machine's disk is about to be lost, and may hold unreplicated data.
    std::function<void(NodeIndex machine)> on_loss;
    std::function<void(NodeIndex joiner, NodeIndex sponsor)> on_join_step;
    std::function<void(const std::string& channel)> on_forget;
    // Two nodes have or had this task-number suffix.
    std::function<void(char suffix)> on_shared_suffix;
  };

  Operators(const Plan& plan, Cluster& cluster, Scheduler& scheduler, Coverage& coverage,
            OperatorChecker& checker, Hooks hooks);

  void schedule();

  // Call this after healing. It repeats the lost steps and shortens the pauses between retries.
  void expedite();

  // Requests the roster from each of the converged `nodes`, and tries every revoked token on them.
  // The OperatorChecker checks the answers.
  void inspect(const std::vector<NodeIndex>& nodes);

  [[nodiscard]] bool idle() const { return open_ == 0; }
  // Describes the unfinished steps and their last errors.
  [[nodiscard]] std::string unfinished_steps() const;
  // Whether the last membership change has had time to reach every peer.
  [[nodiscard]] bool fault_free() const;
  // The machines that were removed by force. They may still hold unreplicated data.
  [[nodiscard]] const std::set<NodeIndex>& force_removed() const { return force_removed_; }

  struct Answer {
    int status = 0;  // 0 if there was no response.
    nlohmann::json body;
    std::string cookie{};  // The name and value that it sets.

    [[nodiscard]] std::string error_text() const;  // The error in the response, or "no answer".
    // Whether the status shows that the token was accepted or refused.
    [[nodiscard]] bool shows_authentication() const { return status == 200 || status == 401; }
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

  // Returns the contents of exports that are still to be imported. That data survives a lost disk.
  [[nodiscard]] std::vector<Outline> files_to_import() const;

 private:
  static constexpr Duration kExpeditedPause = 300ms;  // After healing.
  // Also applies to membership changes.
  static constexpr Duration kRecoveryTime = Nemesis::kRecoveryTime;

  struct State {
    std::size_t tries = 0;
    bool done = false;
    std::string last_error;  // Why the last attempt failed.
    // For joins: the number of the node's data folder, which determines its key. 0 until assigned.
    std::uint64_t folder = 0;
    // Tokens that may have admitted the node. Each is tried again.
    std::vector<gossip::Token> tokens;
    std::size_t next_token = 0;
    std::string interruption;
    bool removes_previous_node = false;  // The join first removes the node that has its name.
    // For repeated joins: the node whose disk was erased, until a peer has accepted its removal.
    std::optional<gossip::Member> erased_node;
    // For removals: the step is being repeated because no member has its entry any more.
    bool forced = false;
  };

  // The roster entry that admitted or removed a machine's node, and the step that made it.
  struct Decision {
    crdt::Bytes entry;
    gossip::Member member;
    std::size_t step = 0;
  };

  void execute(std::size_t step);
  void done(std::size_t step);
  void retry(std::size_t step, const std::string& why);
  // Whether the cluster has been healed long enough for every change to reach every peer.
  [[nodiscard]] bool fully_propagated() const;
  // Returns the serving peer for the step's next attempt.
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
  void on_entry_accepted(std::size_t step, const gossip::Member& member, const crdt::Bytes& entry);
  void remove_erased_node(std::size_t step, gossip::Member member);

  void grant(std::size_t step);
  void revoke(std::size_t step);
  void use_token(std::size_t step);
  void forget(std::size_t step);

  // Like ask(), with a random write concern. `holders` are the peers that the answer reports as
  // durable. It omits the asked peer if that has lost its disk since, and others that lost theirs
  // recently.
  using OnDurable = std::function<void(const Answer&, const std::vector<NodeIndex>& holders)>;
  void ask_and_wait(std::size_t step, NodeIndex peer, Question question, const OnDurable& then);

  void write_file(std::size_t step);
  void import_file(std::size_t step);

  void watch_drained(NodeIndex machine, const crdt::Bytes& entry, std::uint64_t version);
  [[nodiscard]] NodeIndex machine_of(std::size_t step) const;
  void repeat_step(NodeIndex machine, const Decision& lost);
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
  std::map<NodeIndex, Decision> decisions_;
  std::map<char, gossip::PublicKey> suffixes_;
  std::set<NodeIndex> force_removed_;
  std::set<NodeIndex> joining_;                     // Machines on which `muster join` is running.
  std::map<NodeIndex, gossip::PublicKey> leaving_;  // Nodes whose removal is not confirmed yet.
  std::set<gossip::PublicKey> handing_over_;  // The leaving nodes that are removed without force.
  std::set<NodeIndex> drained_;               // Machines that get no requests.
  // By machine: the version of its latest signed entry.
  std::map<NodeIndex, std::uint64_t> versions_;
  std::size_t open_ = 0;
  std::uint64_t requests_sent_ = 0;
  std::uint64_t folders_ = 0;
  Time busy_until_{};
  std::optional<Time> expedited_;  // When expedite() was called.
};

}  // namespace simulation
