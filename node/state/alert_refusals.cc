#include "node/state/alert_refusals.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "node/core/sender_token.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/utf8.h"
#include "slack/runtime/feature/route.h"

namespace node {
namespace {

constexpr std::size_t kRefusalErrorBytesMax = 400;  // An error can quote a key of the body.
constexpr std::string_view kSnsDeliveryPath = "/api/v1/alerts/cloudwatch";

std::string_view refusal_cause(int status) {
  switch (status) {
    case 401:
      return "invalid_token";
    case 403:
      return "wrong_role";
    case 404:
    case 405:
      return "wrong_route";
    case 408:
      return "timeout";
    case 413:
    case 431:
      return "too_large";
    case 429:
      return "too_many";
    default:
      return status < 500 ? "invalid_body" : "unavailable";
  }
}

// An error can quote an address that has the token in the wrong place. It may be cut, and in lower
// case.
std::string without_token(std::string error, std::string_view token) {
  constexpr std::size_t kRecognizedBytes = 8;
  constexpr std::string_view kHiddenToken = "(hidden)";
  const std::string secret = slack::to_lower(token.substr(token.rfind('.') + 1));
  if (secret.size() < kRecognizedBytes) return error;
  for (std::size_t at = 0; at < error.size(); ++at) {
    const std::string rest = slack::to_lower(error.substr(at, secret.size()));
    const auto length =
        static_cast<std::size_t>(std::ranges::mismatch(rest, secret).in1 - rest.begin());
    if (length < kRecognizedBytes) continue;
    error.replace(at, length, kHiddenToken);
    at += kHiddenToken.size() - 1;
  }
  return error;
}

}  // namespace

void AlertRefusals::watch(const HttpRequest& http) {
  const bool on_route = slack::is_delivery_path(http.target);
  std::string authorization = sender_authorization(http);
  // A heartbeat may use GET, but so does anybody who opens the address in a browser.
  if (on_route ? http.method == "GET" && authorization.empty()
               : http.method == "GET" || authorization.empty())
    return;
  // Other roles read alerts at these addresses.
  if (http.method == "GET" && !http.target.starts_with("/api/v1/alerts/heartbeats/")) {
    const auto token = find_token_(bearer_token(authorization));
    if (token && token->role != AdminRole::kAlerts) return;
  }
  // SNS sends its credentials only after a 401, and perhaps to another peer.
  const bool is_sns = slack::route_path(http.target) == kSnsDeliveryPath ||
                      std::ranges::any_of(http.other_headers, [](const auto& header) {
                        return slack::equal_ignoring_case(header.first, "x-amz-sns-message-type");
                      });
  if (authorization.empty() && is_sns) return;
  watched_.emplace(http.exchange, Watched{std::move(authorization),
                                          on_route && http.listener == Listener::kAdmin});
}

void AlertRefusals::collect() {
  if (watched_.empty()) return;
  for (const HttpReply& reply : effects_.replies) {
    const auto entry = watched_.extract(reply.exchange);
    if (!entry || reply.status < 400) continue;
    const auto& [authorization, on_route] = entry.mapped();
    if (on_route) {
      add({authorization, reply.status,
           slack::string_at(slack::parse_json(reply.body).value_or(nullptr), "error")});
    } else if (find_token_(bearer_token(authorization)).value_or(AdminToken()).role ==
               AdminRole::kAlerts) {
      add({authorization, 404, "its URL is not an alert route of the admin listener"});
    }
  }
}

void AlertRefusals::add(const DeliveryRefused& refused) {
  const std::string token = token_name(refused.authorization);
  Entry& entry = entries_[{token, refusal_cause(refused.status)}];
  entry = {entry.count + 1, now_.steady,
           slack::to_valid_utf8(without_token(refused.error.substr(0, kRefusalErrorBytesMax),
                                              bearer_token(refused.authorization)))};
  effects_.notices.push_back({Level::kWarning,
                              {},
                              "refused a delivery of alerts with the token " + token + " (HTTP " +
                                  std::to_string(refused.status) + "): " + entry.error});
  on_refusal_({refused.authorization, refused.status, entry.error});
}

std::string AlertRefusals::token_name(const std::string& authorization) {
  const std::string_view token = bearer_token(authorization);
  if (token.empty()) return "(none)";
  const auto known = find_token_(token);
  return known ? known->name : "(unknown)";
}

std::vector<AlertRefusal> AlertRefusals::status() const {
  std::vector<AlertRefusal> all;
  for (const auto& [key, entry] : entries_) {
    all.push_back({key.first, key.second, entry.count,
                   std::chrono::floor<std::chrono::seconds>(now_.steady - entry.last),
                   entry.error});
  }
  return all;
}

}  // namespace node
