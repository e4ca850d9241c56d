#include "simulation/long_run/site/peer.h"

#include <utility>

#include "node/engine/virtual_peer.h"
#include "simulation/long_run/story/calendar.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/form.h"
#include "slack/workspace/inbound/signature.h"

namespace simulation::long_run {
namespace {

constexpr const char* kStorySigningSecret = "signing-secret";

void configure_for(const Story& story, node::ReplicaConfig& config) {
  config.signing_secret = kStorySigningSecret;
  config.admin_tokens = {{"operator", node::AdminRole::kOperator,
                          node::hash_token(node::bearer_token(kOperatorCredential))}};
  config.app = {};
  config.slack_calls = config.app.has_slack = story.has_slack;
  config.app.console_url = "https://console.test";
  config.utc_offset = zone_offset;
  slack::oncall::PagingSettings& paging = config.app.of<slack::oncall::PagingSettings>() =
      slack::fake::fake_provider_settings();
  paging.providers.erase("ntfy");  // The operator sets it for the cluster.
  paging.providers["telegram"] = {.url = "https://telegram.test", .secret = "7:bot-token"};
  for (const char* key : {"max_texts", "max_calls"}) {
    if (story.cap > 0) paging.providers["twilio"].more[key] = std::to_string(story.cap);
  }
}

}  // namespace

nlohmann::json Reply::body() const { return slack::parse_json(text).value_or(nullptr); }

Peer::Peer(Providers& providers, const Story& story) : providers_(providers) {
  const Configure configure = [&story](node::ReplicaConfig& config) {
    configure_for(story, config);
  };
  peers_ = story.peers == 1 ? one_peer(providers, configure)
                            : several_peers(providers, configure, story);
}

Reply Peer::send(node::HttpRequest request) {
  if (!is_running()) return {};
  node::HttpReply reply = peers_->send(std::move(request));
  Reply result{reply.status, std::move(reply.body), {reply.headers.begin(), reply.headers.end()}};
  error_ = result.is_ok() ? "" : slack::string_at(result.body(), "error");
  return result;
}

Reply Peer::call(const std::string& method, const std::string& target, const nlohmann::json& body,
                 const std::string& credential) {
  return send(node::VirtualPeer::admin_request(
      method, target, body.is_null() ? "" : slack::json_text(body), credential));
}

Reply Peer::command(const std::string& user, const std::string& text) {
  const auto second = std::chrono::floor<std::chrono::seconds>(wall_time(now()).time_since_epoch());
  const std::string body =
      providers_.slack().client().command(wall_time(now()), user, "/ir " + text);
  return send({.method = "POST",
               .target = "/slack/commands",
               .content_type = "application/x-www-form-urlencoded",
               .signatures = {slack::sign(kStorySigningSecret, second, body)},
               .timestamps = {std::to_string(second.count())},
               .body = body});
}

Reply Peer::reply_by_text(const std::string& number, const std::string& text) {
  return call_as_twilio("/paging/twilio/sms", {{"From", number}, {"Body", text}});
}

Reply Peer::call_as_twilio(const std::string& target,
                           const std::map<std::string, std::string>& form) {
  const auto callback = slack::fake::twilio_callback(target, form);
  return send({.method = "POST",
               .target = target,
               .body = callback.body,
               .other_headers = {{"x-twilio-signature", callback.signature}}});
}

}  // namespace simulation::long_run
