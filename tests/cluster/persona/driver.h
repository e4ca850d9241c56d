// Acts as the operator and the users of one workspace, on a LocalCluster with the fake Slack.
// Failures throw.
#pragma once

#include <cstddef>
#include <functional>
#include <string>

#include "node/demo/harness/sample_photo.h"
#include "node/demo/prompt/slack.h"
#include "tests/cluster/cluster.h"

namespace tests {

// Starts three invited peers that use `slack` with a bot token and OAuth.
[[nodiscard]] LocalCluster start_with_oauth(const node::cli::DemoSlack& slack,
                                            nlohmann::json settings = nlohmann::json::object());

// Returns a file of any size.
[[nodiscard]] std::string file_bytes(const std::string& path);

class PersonaDriver {
 public:
  static constexpr const char* kAway = ":palm_tree:";

  // Also subscribes all peers to Slack's events.
  PersonaDriver(const LocalCluster& cluster, node::cli::DemoSlack& slack,
                std::size_t workspace = 0);

  [[nodiscard]] static std::string own_name(const std::string& user) { return user + " at work"; }
  [[nodiscard]] static std::string away_name(const std::string& user) { return user + " away"; }

  void add_user(const std::string& user, bool admin = false);
  // Installs the app in the workspace through OAuth, as a new admin.
  void install(int peer);
  // Adds the pair for kAway.
  void onboard(int peer, const std::string& user);
  void connect(int peer, const std::string& user);
  // Adds, onboards and connects a user, and waits until the peers have read the profile.
  void enroll(int peer, const std::string& user);

  // Sends the body of an event, command or interaction. Requires status 200.
  node::HttpAnswer deliver(int peer, const std::string& body);
  // Returns the request id of the event.
  std::string set_status(int peer, const std::string& user, const std::string& emoji);

  [[nodiscard]] nlohmann::json entry(int peer, const std::string& user) const;
  [[nodiscard]] std::uint64_t calls(const std::string& method);

  // Waits until the user is connected and has no queued request, and no event is in flight.
  void await_idle(int peer, const std::string& user) const;
  void await_profile(const std::string& user, const std::string& name,
                     const std::string& photo) const;
  void await_away(const std::string& user) const {
    await_profile(user, away_name(user), away_photo);
  }
  void await_own(const std::string& user) const { await_profile(user, own_name(user), own_photo); }

  // For later calls. An empty photo is the default avatar, or a pair without a picture.
  std::string own_photo = node::cli::sample_photo({20, 40, 200});
  std::string away_photo = node::cli::sample_photo({240, 200, 20});

 private:
  const LocalCluster& cluster_;
  node::cli::DemoSlack& slack_;
  std::size_t workspace_;
  std::string team_;
};

}  // namespace tests
