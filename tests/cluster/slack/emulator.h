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

#include "node/cli/harness/child_process.h"
#include "tests/support/process.h"

namespace tests {

class SlackEmulator {
 public:
  static constexpr const char* kTeam = "T000000001";

  // The scopes of each bot token. All tokens belong to the same user.
  using Tokens = std::map<std::string, std::set<std::string_view>>;

  struct Message {
    std::string ts;
    std::string blocks;  // JSON.
    bool pinned = false;
  };

  // Installs the emulator under the build folder on first use. Returns when it accepts calls.
  explicit SlackEmulator(Tokens tokens);

  [[nodiscard]] std::string url() const;

  // Creates a channel with the bot as a member and returns its id.
  [[nodiscard]] std::string create_channel(const std::string& name) const;

  [[nodiscard]] std::vector<Message> messages(const std::string& channel) const;

 private:
  // Calls a method with the test's own token.
  [[nodiscard]] nlohmann::json call(const std::string& method, const nlohmann::json& body) const;

  TemporaryFolder folder_;
  std::uint16_t port_ = 0;
  std::optional<node::cli::ChildProcess> process_;
};

}  // namespace tests
