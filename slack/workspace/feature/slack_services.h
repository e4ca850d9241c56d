// What the replica provides to the features that call Slack. FeatureContext::slack() returns it.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "slack/runtime/feature/context.h"
#include "slack/runtime/work/wait_list.h"
#include "slack/workspace/feature/picture.h"
#include "slack/workspace/feature/vault.h"
#include "slack/workspace/inbound/request.h"
#include "slack/workspace/outbound/web_api.h"

namespace slack {

using OnCallResult = std::function<void(const ApiOutcome&)>;
using OnPicture = std::function<void(const PictureOutcome&)>;

// The parts of a Web API call that determine its credentials and rate limits.
struct CallTarget {
  std::string installation;  // Workspace (T...) or organization (E...).
  std::string_view method;   // A static string, such as "chat.update".
  std::string channel{};     // Set to apply the limit of one message per channel and second.
  std::string token{};       // A user's token.
  // Without `token`, use the installation's bot token, or else the configured one.
  bool bot = true;
  std::string url{};  // For a method that posts_to_url().

  [[nodiscard]] bool uses_bot() const { return bot && token.empty() && url.empty(); }
};

class SlackServices {
 public:
  virtual ~SlackServices() = default;

  [[nodiscard]] virtual const Vault& vault() const = 0;

  // Whether this peer has a token for the Web API.
  [[nodiscard]] virtual bool calls_slack() const = 0;
  // Returns the earliest time at which the shared rate limiter admits the call.
  [[nodiscard]] virtual crdt::Instant next_call_at(const CallTarget& target) const = 0;
  // Sends one call, at most once. `arguments` is JSON, or the picture for users.setPhoto. Returns
  // false if the peer cannot call Slack or next_call_at() is in the future. Like all callbacks,
  // `on_result` runs later, and not at all if the replica restarts first.
  virtual bool call(const CallTarget& target, std::string arguments, OnCallResult on_result) = 0;
  // Like call(), but waits up to ten seconds for the rate limiter. Then it reports kRateLimited if
  // Slack has asked to wait, and otherwise kUnsent.
  virtual void call_soon(const CallTarget& target, std::string arguments,
                         OnCallResult on_result) = 0;
  virtual void convert_picture(const std::string& installation, PictureJob job,
                               OnPicture on_result) = 0;
};

// For work::QueuePolicy: a lane opens when the rate limiter admits the bot's call of its method.
[[nodiscard]] inline work::LaneGate bot_call_gate(FeatureContext& context) {
  return [&slack = context.slack()](const work::Lane& lane) {
    return slack.next_call_at({lane.installation, lane.method});
  };
}

}  // namespace slack
