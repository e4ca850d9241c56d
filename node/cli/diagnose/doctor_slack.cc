#include "node/cli/diagnose/doctor_slack.h"

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>

#include "node/net/slack_client.h"
#include "node/os/log.h"
#include "slack/base/text/comma_list.h"
#include "slack/features.h"
#include "slack/workspace/outbound/scopes.h"

namespace node::cli {
namespace {

constexpr const char* kWhereTokensAre =
    "\"OAuth & Permissions\" > \"Bot User OAuth Token\" from the app's page at api.slack.com";

Findings unreachable(const std::string& url, const std::string& why) {
  return {{"unreachable-slack",
           "The Slack Web API at " + url +
               " is unreachable, so boards are not updated: " + escape_control(why),
           "Check the firewall, DNS and the proxy, and that CA certificates are installed (apt "
           "install ca-certificates). The peer retries automatically"}};
}

Findings check_token_scopes(std::string_view granted) {
  const auto missing = slack::missing_scopes(granted, slack::bot_scopes());
  if (!missing || missing->empty()) return {};
  const bool is_wrong = !std::ranges::all_of(*missing, slack::is_optional_scope);
  return {{"missing-scopes",
           "The bot token lacks these scopes: " + slack::comma_list(*missing) +
               (is_wrong ? ", so parts of the app do not work"
                         : ". Only user groups of schedules and a warning about emoji need them"),
           "Add them under \"OAuth & Permissions\" on the app's page at api.slack.com, and "
           "reinstall the app. Then try it with `muster selftest`",
           is_wrong}};
}

Findings check_auth_test(const std::string& url, const ApiAnswer& answer) {
  const auto parsed = nlohmann::json::parse(answer.body, nullptr, false);
  if (!parsed.is_object() || !parsed.contains("ok")) {
    return unreachable(
        url, "the response is not from Slack (HTTP " + std::to_string(answer.status) + ")");
  }
  const auto error = parsed.find("error");
  if (parsed["ok"] == true || answer.status == 429) return check_token_scopes(answer.scopes);
  const std::string word = error != parsed.end() && error->is_string() ? *error : "no reason";
  return {{"refused-token",
           "Slack refuses this peer's bot token (" + escape_control(word) +
               "), so channels get no board",
           std::string("Copy ") + kWhereTokensAre +
               ", and run `muster settings set slack bot_token_file=-`. If the peer's file names a "
               "token, replace that one; a variable needs a restart"}};
}

}  // namespace

Findings check_slack_settings(const Config& config) {
  Findings findings;
  if (config.admits_no_workspace()) {
    findings.push_back({"no-workspace",
                        "No workspace may install the app, because slack.workspaces is empty and "
                        "there is no bot token",
                        "List the workspace ids in slack.workspaces"});
  }
  if (!config.replica.previous_signing_secret.empty()) {
    findings.push_back({"previous-signing-secret", "The previous signing secret is still accepted",
                        "Remove it from the configuration when the rotation is complete", false});
  }
  return findings;
}

Findings examine_slack_api(const SlackApiConfig& api, std::chrono::milliseconds timeout) {
  if (!api.missing_token_reason.empty()) {
    return {{"no-bot-token",
             "Channels get no board without a bot token: " + api.missing_token_reason,
             std::string("Copy ") + kWhereTokensAre +
                 " to that file or variable, and restart the peer. To run without boards, remove "
                 "slack.bot_token_file or bot_token_env",
             false}};
  }
  if (api.token.empty()) return {};
  boost::asio::io_context io(1);
  Findings findings;
  const auto on_answer = [&](const ApiAnswer& answer, std::string_view why_lost) {
    findings = answer.status == 0 ? unreachable(api.url, std::string(why_lost))
                                  : check_auth_test(api.url, answer);
    io.stop();  // Otherwise the idle connection keeps the loop running.
  };
  SlackClient::Options options;
  options.api = api;
  options.timeout = timeout;
  const auto client = SlackClient::open(io, options, on_answer);
  if (!client) return unreachable(api.url, client.error().message);
  (*client)->call({{1}, "", "auth.test", "{}"});
  io.run();
  return findings;
}

}  // namespace node::cli
