// The messages and views that the fake Slack has accepted, for checks against Slack's own types.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "slack/fake/core/setup.h"

namespace slack::fake {

struct AcceptedPayload {
  std::string type;  // "message", "modal" or "home".
  // A Web API method, "response_url", "command_response" or "view_submission".
  std::string source;
  std::string json;  // As the app sent it: all arguments of a message, or the view alone.
};

class PayloadLog {
 public:
  explicit PayloadLog(const SlackSetup& setup) : setup_(setup) {}

  void add(std::string_view type, std::string_view source, const nlohmann::json& payload);
  [[nodiscard]] const std::vector<AcceptedPayload>& all() const { return all_; }

 private:
  const SlackSetup& setup_;
  std::vector<AcceptedPayload> all_;
};

}  // namespace slack::fake
