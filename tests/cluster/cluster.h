// Three real peers in a temporary folder, for tests that send them commands.
//
// Wraps node/demo/harness/demo_cluster.h. Every wait is for a condition, such as equal state
// hashes, with a deadline that only a hang reaches. Only sign() is thread-safe.
#pragma once

#include <chrono>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/cli/common/slack_request.h"
#include "node/demo/harness/demo_cluster.h"
#include "tests/support/process.h"

namespace tests {

// A slash command with its user and channel. It gets a fresh trigger id unless one is given.
struct UserCommand {
  std::string user = "ann";
  std::string text;
  std::string channel = "incident";
  std::string trigger = {};
};

[[nodiscard]] node::cli::SlashCommand slash(const UserCommand& input);

class Cluster {
 public:
  static constexpr std::chrono::seconds kPatience{60};  // Enough for a sanitizer on a busy machine.

  // Starts all peers and waits until they are linked. problem() is empty on success. If
  // `slack_api_url` is set, the peers call the fake Slack there.
  explicit Cluster(const std::string& slack_api_url = {});

  [[nodiscard]] const std::string& problem() const { return problem_; }
  [[nodiscard]] node::cli::DemoCluster& peers() { return *peers_; }

  // Signs the command with a timestamp of `ago` before now.
  [[nodiscard]] node::HttpCall sign(const node::cli::SlashCommand& command,
                                    std::chrono::seconds ago = std::chrono::seconds(0)) const;

  // Returns the reply as text. Any result other than status 200 begins with "FAILED".
  std::string send(int peer, const node::HttpCall& call);
  std::string send(int peer, const UserCommand& input) { return send(peer, sign(slash(input))); }

  // Returns every page of `/ir list all` on that peer. Changes nothing.
  std::string list(int peer, std::string_view channel = "incident");

  // Waits until the peers have converged (DemoCluster::settle) and returns "". On a timeout,
  // returns the reason and the tails of the logs.
  std::string settle(std::chrono::milliseconds patience = kPatience);

  // Partitions the peer from all others, or reconnects it.
  void isolate(int peer);
  void rejoin(int peer);

  // Returns the peer's state hash, or "?" if the peer does not respond.
  std::string hash_of(int peer);

  // The peers' states and the tails of their logs, for failure messages.
  std::string evidence();

 private:
  TemporaryFolder folder_;
  std::unique_ptr<node::cli::DemoCluster> peers_;
  std::string problem_;
};

// Runs `muster` with these arguments, expects the exit code `expected` and returns the output.
std::string run_muster(std::vector<std::string> words, int expected = 0);

// Counts the occurrences of `part`.
[[nodiscard]] int count_of(std::string_view text, std::string_view part);

}  // namespace tests
