// Starts a LocalCluster of this build's `muster` for a test, sends it commands and waits for it.
//
// Every wait is for a condition, with a deadline that only a hang reaches. Setup failures throw.
#pragma once

#include <array>
#include <chrono>
#include <functional>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "node/cli/common/slack_request.h"
#include "node/demo/harness/local_cluster.h"
#include "node/demo/harness/loopback_port.h"
#include "node/demo/harness/membership.h"
#include "node/demo/prompt/slack.h"
#include "node/os/text_file.h"
#include "tests/support/places.h"
#include "tests/support/process.h"

namespace tests {

using node::cli::LocalCluster;
using node::cli::LocalPeer;
using node::cli::poll_until;

inline constexpr std::array kThreePeers = {1, 2, 3};
inline constexpr std::chrono::seconds kClusterPatience{60};  // For a sanitizer on a busy machine.
inline constexpr const char* kSigningSecret = "signing-secret-for-tests";
// The browser of the tests maps this to a peer's port, as a load balancer would.
inline constexpr const char* kPublicUrl = "https://muster.localhost";

// Adds kSigningSecret, and this build's program unless `options` names another. Starts no peer.
[[nodiscard]] LocalCluster create_cluster(LocalCluster::Options options);
// Like create_cluster(), with invited peers. Only the first is a member yet.
[[nodiscard]] LocalCluster found_cluster(int peers);

// Starts three listed peers whose links can be cut, and waits until they have settled. If
// `slack_api_url` is set, they call the fake Slack there.
[[nodiscard]] LocalCluster start_listed(const std::string& slack_api_url = {});

enum class OAuth { kOff, kOn };
// Starts invited peers, which may not be linked yet. The default bot token is the fake Slack's.
[[nodiscard]] LocalCluster start_invited(LocalCluster::Options options, OAuth oauth = OAuth::kOff);
void add_oauth_settings(const LocalPeer& peer);

// The peers' states and the ends of their logs, for failure messages.
[[nodiscard]] std::string logs_of(const LocalCluster& cluster);
// Returns "" once LocalCluster::settled() holds. On a timeout, returns the reason and logs_of().
std::string settle(const LocalCluster& cluster);
// Whether exactly these peers run, and are ready and settled.
[[nodiscard]] bool converged(const LocalCluster& cluster,
                             const std::vector<int>& running = {1, 2, 3});
// On a timeout, these two throw with `what` and logs_of().
inline void await(const LocalCluster& cluster, const std::string& what,
                  const std::function<bool()>& condition) {
  if (poll_until(condition, std::chrono::milliseconds(20))) return;
  throw std::runtime_error("timed out waiting for " + what + logs_of(cluster));
}
void await_convergence(const LocalCluster& cluster, const std::vector<int>& running = {1, 2, 3});
// Returns the peer's state hash, or "?" if the peer does not respond.
[[nodiscard]] std::string hash_on(LocalPeer& peer);

// A slash command with its user and channel. It gets a fresh trigger id unless one is given.
struct UserCommand {
  std::string user = "ann";
  std::string text;
  std::string channel = "incident";
  std::string trigger = {};
};

[[nodiscard]] node::cli::SlashCommand slash(const UserCommand& input);
// Signs the command with a timestamp of `ago` before now.
[[nodiscard]] node::HttpCall sign_command(const node::cli::SlashCommand& command,
                                          std::chrono::seconds ago = {});

// Returns the reply as text. Any result other than status 200 begins with "FAILED".
std::string send_to(LocalPeer& peer, const node::HttpCall& call);
std::string send_to(LocalPeer& peer, const UserCommand& input);
// Returns every page of `/ir list all`.
std::string list_on(LocalPeer& peer, std::string_view channel = "incident");

// These four use a connection of their own, and are thread-safe.
[[nodiscard]] node::HttpClient public_client(const LocalPeer& peer);
// Returns the response's body. Throws unless its status is 200.
[[nodiscard]] std::string deliver_to(const LocalPeer& peer, const node::HttpCall& call);
// Delivers `/ir text` from the workspace T1, and returns the reply as JSON text.
[[nodiscard]] std::string reply_on(const LocalPeer& peer, const std::string& channel,
                                   const std::string& text);
// Like a load balancer, offers `/ir text` to the peers in turn, beginning with `first`. That number
// wraps around. Returns false if no peer accepts it.
[[nodiscard]] bool send_balanced(const LocalCluster& cluster, int first, const std::string& channel,
                                 const std::string& text, const std::string& team = "T1");

// Sends `/ir text` with `muster slack`, and returns that command's output.
std::string run_slack(const LocalPeer& peer, const std::string& text);
// Returns the body of GET /readyz.
[[nodiscard]] std::string readiness_of(const LocalPeer& peer);
// Returns the result of `muster peers list`, or null if the peer does not respond.
[[nodiscard]] nlohmann::json roster_on(const LocalPeer& peer);
// Returns the number of members that the peer is linked to, or -1 if it does not respond.
[[nodiscard]] int links_on(const LocalPeer& peer);

// Runs `muster` with these arguments, expects the exit code `expected` and returns the output.
std::string run_muster(std::vector<std::string> words, int expected = 0);

// Counts the occurrences of `part`.
[[nodiscard]] int count_of(std::string_view text, std::string_view part);

}  // namespace tests
