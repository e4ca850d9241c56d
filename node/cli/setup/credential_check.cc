#include "node/cli/setup/credential_check.h"

#include <boost/asio/io_context.hpp>
#include <chrono>
#include <nlohmann/json.hpp>
#include <utility>

#include "node/net/web_client.h"
#include "node/os/log.h"
#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/form.h"
#include "slack/features.h"
#include "slack/workspace/inbound/socket_mode.h"
#include "slack/workspace/outbound/scopes.h"
#include "slack/workspace/outbound/web_api.h"

namespace node::cli {
namespace {

using CheckOutcome = CredentialCheck::Outcome;

constexpr std::chrono::seconds kCheckWithin{30};  // Allows for a slow proxy.

WebRequest check_request(Credential credential, const std::string& value,
                         const std::string& client_id) {
  WebRequest request;
  request.method = "POST";
  request.headers = {{"Content-Type", "application/x-www-form-urlencoded"}};
  request.timeout = kCheckWithin;
  if (credential == Credential::kClientSecret) {
    // No method only checks a client. This one can reveal a wrong client, but not confirm one.
    request.url = "oauth.v2.access";
    request.body = slack::form_encode("client_id", client_id) + "&" +
                   slack::form_encode("client_secret", value) + "&code=muster-setup-check";
  } else {
    request.url = credential == Credential::kAppToken ? slack::kOpenConnection : "auth.test";
    request.bearer_token = value;
  }
  return request;
}

// The URL of `request` is a method name.
crdt::Result<HttpAnswer> call_slack_once(const SlackApiConfig& api, WebRequest request) {
  const auto url = parse_api_url(api.url);
  if (!url) return url.error();
  const auto trust = url->tls ? TlsTrust::load("", api.extra_ca_file) : TlsTrust();
  if (!trust) return trust.error();
  request.url = api.url + (api.url.ends_with('/') ? "" : "/") + request.url;
  boost::asio::io_context io(1);
  WebClient client(io, {.trust = *trust, .proxy = api.proxy});
  crdt::Result<HttpAnswer> answer = crdt::Error("no response");
  client.send(std::move(request), [&](WebResult result) {
    if (result) {
      answer = std::move(*result);
    } else {
      answer = crdt::Error(result.error().message);
    }
    io.stop();  // The client would keep the connection open.
  });
  io.run();
  return answer;
}

CredentialCheck check_bot_scopes(const HttpAnswer& answer, const nlohmann::json& body) {
  auto missing = slack::missing_scopes(answer.header(slack::kScopesHeader), slack::bot_scopes());
  if (!missing) return {CheckOutcome::kUnchecked, "Slack did not list its scopes"};
  std::erase_if(*missing, slack::is_optional_scope);
  if (!missing->empty()) {
    return {CheckOutcome::kRefused,
            "the bot token lacks these scopes: " + slack::comma_list(*missing) +
                "; add them under OAuth & Permissions and reinstall the app"};
  }
  return {CheckOutcome::kAccepted, "it has every required scope, in the workspace " +
                                       escape_control(slack::string_at(body, "team")) + " (" +
                                       escape_control(slack::string_at(body, "team_id")) + ")"};
}

CredentialCheck classify_credential_error(Credential credential, const std::string& error) {
  if (credential == Credential::kClientSecret) {
    if (error == "invalid_client_id") {
      return {CheckOutcome::kWrongClientId, "Slack does not know the client ID"};
    }
    if (error == "invalid_code") {
      return {CheckOutcome::kUnchecked,
              "only connecting a profile or installing the app confirms it"};
    }
    if (error != "bad_client_secret") return {CheckOutcome::kUnchecked, "Slack answered " + error};
  }
  if (credential == Credential::kAppToken && error == "missing_scope") {
    return {CheckOutcome::kRefused,
            "the app-level token lacks the scope connections:write; generate one that has it"};
  }
  return {CheckOutcome::kRefused, "Slack refuses the " + info_of(credential).name + " (" + error +
                                      "); check that it is complete and has not been revoked"};
}

}  // namespace

CredentialCheck check_credential(const SlackApiConfig& api, Credential credential,
                                 const std::string& value, const std::string& client_id) {
  if (credential == Credential::kSigningSecret) {
    return {CheckOutcome::kUnchecked, "only a request from Slack can confirm it"};
  }
  const auto answer = call_slack_once(api, check_request(credential, value, client_id));
  if (!answer) return {CheckOutcome::kUnreachable, answer.error().message};
  if (answer->status == 429) return {CheckOutcome::kUnchecked, "Slack is limiting requests"};
  const nlohmann::json body = slack::parse_json(answer->body).value_or(nullptr);
  if (slack::true_at(body, "ok")) {
    if (credential == Credential::kBotToken) return check_bot_scopes(*answer, body);
    return {CheckOutcome::kAccepted};
  }
  const std::string error = slack::string_at(body, "error");
  if (!slack::is_slack_id(error)) {  // Anything but a short code could repeat the credential.
    return {CheckOutcome::kUnreachable,
            "the response (HTTP " + std::to_string(answer->status) + ") is not from Slack's API"};
  }
  if (slack::read_answer(answer->status, answer->body).transient()) {
    return {CheckOutcome::kUnreachable, "Slack answered " + error};
  }
  return classify_credential_error(credential, error);
}

}  // namespace node::cli
