#include "node/socket/offer.h"

#include <nlohmann/json.hpp>

#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/workspace/inbound/socket_mode.h"
#include "slack/workspace/outbound/web_api.h"

namespace node {

ApiCall socket_offer_call(const SlackApiConfig& api) {
  return {.method = slack::kOpenConnection, .body = "{}", .token = api.app_token};
}

SocketOffer read_socket_offer(const ApiAnswer& answer, std::string_view why_lost,
                              const SlackApiConfig& api) {
  using slack::ApiVerdict;
  if (answer.status == 0) return {.why = std::string(why_lost)};
  const slack::ApiOutcome outcome = slack::read_answer(answer.status, answer.body);
  if (outcome.verdict == ApiVerdict::kDone) {
    const auto url = parse_slack_url(slack::string_at(outcome.json(), "url"), UrlScheme::kWebSocket,
                                     parse_api_url(api.url).value());
    return url ? SocketOffer{*url} : SocketOffer{.why = url.error().message};
  }
  const bool refused = outcome.verdict == ApiVerdict::kNoAccess ||
                       outcome.verdict == ApiVerdict::kMissingScope ||
                       outcome.error == "not_allowed_token_type";
  // Anything but a short code could echo the token.
  const bool is_code = slack::is_slack_id(outcome.error);
  return {.state = refused ? SocketState::kRefusedToken : SocketState::kUnreachable,
          .why = "apps.connections.open answered " +
                 (is_code ? outcome.error : "with status " + std::to_string(answer.status))};
}

}  // namespace node
