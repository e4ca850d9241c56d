// The npm package `emulate` as a Slack Web API server on loopback. It shares no code with Muster or
// its fake Slack, and it enforces token scopes. Failures throw, including a failed installation.
#pragma once

#include <cstdint>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "node/demo/harness/consent.h"
#include "node/process/child_process.h"
#include "tests/support/process.h"

namespace tests {

class SlackEmulator {
 public:
  static constexpr const char* kTeam = "T000000001";
  static constexpr const char* kUser = "U000000001";  // Its built-in admin.

  // The scopes of each bot token. All tokens belong to the same user.
  using Tokens = std::map<std::string, std::set<std::string_view>>;

  struct Message {
    std::string ts;
    std::string blocks;  // JSON.
    bool pinned = false;
    bool notice = false;  // The metadata marks it as a notice, so it is not a board.
  };

  // Installs the emulator under the build folder on first use. Returns when it accepts calls.
  // A `manifest` registers that app for OAuth, with the credentials of add_oauth_settings().
  explicit SlackEmulator(Tokens tokens, const nlohmann::json& manifest = {});

  [[nodiscard]] std::string url() const;

  // Creates a channel with the bot as a member and returns its id.
  [[nodiscard]] std::string create_channel(const std::string& name) const;

  [[nodiscard]] std::vector<Message> messages(const std::string& channel) const;

  // Follows a consent link as kUser. Refuses scopes that the manifest does not list.
  void consent(const node::cli::ConsentRoute& route) const;

  // Sends the manifest's events, signed, to the peer on this loopback port.
  void subscribe(std::uint16_t port) const;
  // The finished deliveries, each with its "payload" and "status_code".
  [[nodiscard]] nlohmann::json deliveries() const;

  // Reads kUser, or changes fields of that user's profile.
  [[nodiscard]] nlohmann::json user() const;
  void set_profile(const nlohmann::json& fields) const;

  // Adds a user to a channel.
  void invite(const std::string& channel, const std::string& user) const;

  // Returns a trigger id that opens one modal for kUser.
  [[nodiscard]] std::string trigger() const;
  // The accepted views of one type, "modal" or "home", oldest first.
  [[nodiscard]] std::vector<nlohmann::json> views(const std::string& type) const;

 private:
  // Calls a method with the test's own token.
  nlohmann::json call(const std::string& method, const nlohmann::json& body) const;

  nlohmann::json manifest_;
  TemporaryFolder folder_;
  std::uint16_t port_ = 0;
  std::optional<node::ChildProcess> process_;
};

}  // namespace tests
