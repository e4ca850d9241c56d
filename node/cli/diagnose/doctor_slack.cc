#include "node/cli/diagnose/doctor_slack.h"

#include <boost/asio/io_context.hpp>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>

#include "node/net/slack_client.h"
#include "node/os/log.h"

namespace node::cli {
namespace {

constexpr const char* kWhereTokensAre =
    "\"OAuth & Permissions\" > \"Bot User OAuth Token\" of your app at api.slack.com";

std::vector<Finding> unreachable(const std::string& url, const std::string& why) {
  return {{"unreachable-slack",
           "Slack's Web API at " + url + " does not answer: " + escape_control(why) +
               ". Until it does, boards in channels stay as they are",
           "see that this machine may connect to it (firewall, DNS) and that its list of "
           "certificates is there (apt install ca-certificates); nothing needs a restart"}};
}

std::vector<Finding> judge(const std::string& url, const ApiAnswer& answer) {
  const auto said = nlohmann::json::parse(answer.body, nullptr, false);
  if (!said.is_object() || !said.contains("ok")) {
    return unreachable(
        url, "what answers there is not Slack (status " + std::to_string(answer.status) + ")");
  }
  const auto error = said.find("error");
  if (said["ok"] == true || answer.status == 429) return {};
  const std::string word = error != said.end() && error->is_string() ? *error : "no reason";
  return {{"refused-token",
           "Slack refuses this peer's bot token (" + escape_control(word) +
               "), so no channel gets a board",
           std::string("copy ") + kWhereTokensAre +
               " into the file or variable that slack.bot_token_file or bot_token_env names, on "
               "every peer. A peer reloads a file automatically; a variable needs a restart"}};
}

}  // namespace

std::vector<Finding> examine_slack_api(const SlackApiConfig& api,
                                       std::chrono::milliseconds patience) {
  if (!api.lacks.empty()) {
    return {{"no-bot-token", api.lacks + ", so no channel gets a board",
             std::string("copy ") + kWhereTokensAre +
                 " there (chmod 600 a file) and restart this peer; who wants no boards takes "
                 "slack.bot_token_file out of the configuration",
             false}};
  }
  if (api.token.empty()) return {};
  boost::asio::io_context io(1);
  std::vector<Finding> findings;
  const auto judged = [&](const ApiAnswer& answer, std::string_view why_lost) {
    findings =
        answer.status == 0 ? unreachable(api.url, std::string(why_lost)) : judge(api.url, answer);
    io.stop();  // The connection would be kept.
  };
  SlackClient::Options options;
  options.api = api;
  options.timeout = patience;
  const auto client = SlackClient::open(io, options, judged);
  if (!client) return unreachable(api.url, client.error().message);
  (*client)->call({{1}, "", "auth.test", "{}"});
  io.run();
  return findings;
}

}  // namespace node::cli
