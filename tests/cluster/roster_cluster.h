// Real peers of a cluster with an operator key, set up and changed only through `muster` commands.
//
// Each node has its own folder, created by `muster init` or `muster join`. Node "a" is the first.
// Every wait is for a condition, with a deadline that only a hang reaches. Not thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "gossip/roster/token.h"
#include "node/demo/harness/peer_status.h"
#include "tests/support/process.h"

namespace tests {

struct CommandResult {
  int code = -1;
  std::string output;  // Standard output and error.
};

class RosterCluster {
 public:
  RosterCluster();

  CommandResult muster(std::vector<std::string> arguments);
  // Runs a command against node "a" with the operator's key.
  CommandResult operate(std::vector<std::string> arguments);

  // Returns a join token, or the output of `muster invite` if it failed.
  std::string invite();
  CommandResult join(const std::string& name, const std::string& token);
  // Starts the node. Returns false if it does not become ready.
  bool serve(const std::string& name);
  void kill(const std::string& name) { running_.erase(name); }
  // Sends SIGTERM, which also ends a drain that an earlier one began. Returns whether the node
  // exited cleanly.
  bool stop(const std::string& name);
  void signal(const std::string& name, int number) { running_.at(name)->signal(number); }

  // Sets a value in the node's configuration for its next start. `place` is a JSON pointer, such as
  // "/drain_ms".
  void configure(const std::string& name, const std::string& place, const nlohmann::json& value);
  // The new node `name` gets the addresses of `old`, which is gone.
  void take_over(const std::string& name, const std::string& old) { nodes_[name] = nodes_.at(old); }

  // Signs a token with any key, cluster name and lifetime, including ones that `muster invite`
  // never uses.
  [[nodiscard]] gossip::Token forge(const std::string& cluster, const gossip::SigningSeed& signer,
                                    std::chrono::seconds valid) const;
  [[nodiscard]] gossip::SigningSeed operator_seed() const;

  // Sends `/ir <text>` to the node.
  std::string say(const std::string& name, const std::string& text);
  // Returns the body of a plain GET on the node's admin address.
  std::string get(const std::string& name, const std::string& target) const;
  nlohmann::json peers(const std::string& at);
  [[nodiscard]] std::uint16_t slack_port(const std::string& name);
  [[nodiscard]] std::uint16_t admin_port(const std::string& name);
  // Returns the node's status, or an error if it does not respond.
  [[nodiscard]] crdt::Result<node::cli::PeerStatus> status(const std::string& name) const;
  // Waits until these nodes have the same state hash and returns it. Fails after kPatience.
  [[nodiscard]] crdt::Result<std::string> settle(const std::vector<std::string>& names) const;

  // Returns the number of roster members that the node is linked to, or -1 if it does not respond.
  int linked(const std::string& at);
  // Polls until `holds` returns true. Returns false after kPatience.
  static bool eventually(const std::function<bool()>& holds);

  static constexpr const char* kSigningSecret = "secret";
  [[nodiscard]] std::string dir(const std::string& name) const {
    return (folder_.path() / name).string();
  }

 private:
  struct Node {
    std::string peers;
    std::string slack;
    std::string admin;
  };

  Node& node(const std::string& name);  // Allocates its addresses on first use.

  TemporaryFolder folder_;
  std::map<std::string, Node> nodes_;
  std::map<std::string, std::unique_ptr<Process>> running_;
};

}  // namespace tests
