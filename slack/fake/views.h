// Views in the fake Slack: trigger ids, the views.* methods, and each user's modals and Home tab.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/result.h"
#include "slack/fake/core/payload_log.h"

namespace slack::fake {

class Views {
 public:
  static constexpr std::chrono::seconds kTriggerLifetime{3};

  Views(const SlackSetup& setup, PayloadLog& payloads) : setup_(setup), payloads_(payloads) {}

  // The view that the user sees, with its "id" and "hash". Null if no modal is open.
  [[nodiscard]] nlohmann::json top(const std::string& user) const;
  void close(const std::string& user) { stacks_.erase(user); }
  // The user's Home tab. Null until the app publishes one.
  [[nodiscard]] nlohmann::json home(const std::string& user) const;

  // Applies the body of the app's response to a view_submission. Returns an error if the user sees
  // one: "block_id: text" for each field error, or the reason why the response is invalid.
  [[nodiscard]] crdt::Result<void> respond(const std::string& user, std::string_view body);

  // Returns a trigger id that opens one modal for the user.
  [[nodiscard]] std::string trigger(crdt::WallTime now, const std::string& user);

  // Answers views.open, views.push, views.update and views.publish.
  [[nodiscard]] nlohmann::json call(crdt::WallTime now, std::string_view method,
                                    const nlohmann::json& arguments);

 private:
  struct Trigger {
    std::string user;
    crdt::WallTime expires;
    bool used = false;
  };
  struct View {
    std::string id;
    std::string hash;
    std::string json;
  };

  // Fills in what Slack adds to a view. An empty `id` selects a new one.
  [[nodiscard]] View complete(nlohmann::json view, std::string id);
  [[nodiscard]] nlohmann::json open(crdt::WallTime now, std::string_view method,
                                    const nlohmann::json& arguments, const nlohmann::json& view);
  [[nodiscard]] nlohmann::json publish(const nlohmann::json& arguments, const nlohmann::json& view);
  [[nodiscard]] nlohmann::json update(const nlohmann::json& arguments, const nlohmann::json& view);

  const SlackSetup& setup_;
  PayloadLog& payloads_;
  std::map<std::string, Trigger> triggers_;
  std::map<std::string, View> homes_;                // By user.
  std::map<std::string, std::vector<View>> stacks_;  // By user. No stack is empty.
  std::uint64_t serial_ = 0;
};

}  // namespace slack::fake
