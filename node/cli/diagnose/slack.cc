// `muster slack`: sends one signed slash command to a peer and renders the response.
#include <unistd.h>
#include <CLI/CLI.hpp>
#include <algorithm>
#include <iostream>
#include <memory>
#include <vector>
#include "node/cli/common/blocks_text.h"
#include "node/cli/common/slack_request.h"
#include "node/cli/diagnose/commands.h"
#include "node/os/named_file.h"
#include "slack/base/text/comma_list.h"

namespace node::cli {
namespace {

struct SlackOptions {
  std::string url;
  std::string secret_file;
  std::vector<std::string> words;  // A single element if the command was quoted.
  SlashCommand command;
  bool json = false;
};

constexpr std::chrono::seconds kSlackTimeout{3};  // Slack's own timeout.

// Whether `text` looks like a Slack id. A channel name must be rejected, because the peer would
// treat it as the id of a new channel.
bool is_id(const std::string& text) {
  return text.size() >= 2 && std::all_of(text.begin(), text.end(), [](char c) {
           return (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
         });
}

crdt::Result<void> check_ids(const SlashCommand& command) {
  const auto refusal = [](const std::string& option, const std::string& text, const char* hint) {
    return crdt::Error(option + " needs an id of capital letters and digits, not \"" + text +
                       "\"; " + hint);
  };
  if (!is_id(command.channel_id)) {
    return refusal("--channel", command.channel_id,
                   "find it at the bottom of the channel's details in Slack, such as C012AB3CD");
  }
  if (!is_id(command.user_id)) {
    return refusal("--user", command.user_id,
                   "use \"Copy member ID\" in the user's Slack profile, such as U012AB3CD");
  }
  if (!is_id(command.team_id)) {
    return refusal("--team", command.team_id,
                   "it is the part of Slack's URL in the browser that starts with T");
  }
  return {};
}

// Splits a line such as "/ir add x" into the command and its text.
crdt::Result<void> split(const std::string& line, SlashCommand& command) {
  if (!line.starts_with('/') || line.size() < 2) {
    return crdt::Error("the command must start with a slash, as in '/ir list'");
  }
  const std::size_t space = line.find(' ');
  command.command = line.substr(0, space);
  const std::size_t text = line.find_first_not_of(' ', space);
  if (space != std::string::npos && text != std::string::npos) command.text = line.substr(text);
  return {};
}

struct Prepared {
  Url url;
  HttpCall call;
};

crdt::Result<Prepared> prepare(SlackOptions& options) {
  auto url = parse_url(options.url);
  if (!url) return url.error();
  const auto secret = read_first_line(options.secret_file);
  if (!secret) return secret.error();
  if (auto good = check_ids(options.command); !good) return good.error();
  if (auto done = split(slack::space_list(options.words), options.command); !done)
    return done.error();
  if (options.command.user_name.empty()) options.command.user_name = options.command.user_id;
  if (options.command.trigger_id.empty()) options.command.trigger_id = fresh_trigger_id();
  HttpCall call = signed_call(options.command, *secret);
  call.headers.emplace_back("X-Muster-Balanced", "1");  // Otherwise a declining peer returns 200.
  if (url->target != "/") call.target = url->target;
  return Prepared{std::move(*url), std::move(call)};
}

std::string hint(const HttpAnswer& answer) {
  if (answer.status == 503) return "; try another peer";
  if (answer.status != 401) return "";
  // Only the admin listener sends a 401 with a JSON body.
  if (answer.body.starts_with('{'))
    return "; this is the admin listener, but --url needs the address in slack.listen";
  return "; check the secret file and this machine's clock";
}

int slack(SlackOptions& options) {
  const auto prepared = prepare(options);
  if (!prepared) return failed(prepared.error(), kUnusable);
  const Url& url = prepared->url;
  const auto answer = HttpClient(url.host, url.port, kSlackTimeout).call(prepared->call);
  if (!answer)
    return failed(crdt::Error(answer.error().message + "; check that the peer is running"),
                  kFailed);
  if (options.json) {
    std::cout << answer->body << "\n";
  } else {
    std::cout << draw_body(answer->body, {::isatty(STDOUT_FILENO) == 1, {}}) << "\n";
  }
  if (answer->status == 200) return kDone;
  return failed(crdt::Error("the peer answered " + std::to_string(answer->status) + hint(*answer)),
                kFailed);
}

}  // namespace

void add_slack(CLI::App& app, Action& action) {
  auto options = std::make_shared<SlackOptions>();
  SlashCommand& slash = options->command;
  slash.user_name.clear();
  CLI::App* command =
      app.add_subcommand("slack", "Send a signed slash command to a peer, as Slack would");
  command->add_option("--url", options->url, "URL of the peer's Slack listener, http://host:port")
      ->required();
  command
      ->add_option("--secret-file", options->secret_file,
                   "File that holds the Slack signing secret")
      ->required();
  command->add_option("--user", slash.user_id, "User id, such as U012AB3CD")->required();
  command->add_option("--channel", slash.channel_id, "Channel id, such as C012AB3CD")->required();
  command->add_option("--user-name", slash.user_name, "User name (default: the user id)");
  command->add_option("--channel-name", slash.channel_name, "Channel name (default: incident)");
  command->add_option("--team", slash.team_id, "Workspace id (default: T0MUSTER, as in the demo)");
  command->add_option("--app", slash.api_app_id, "App id (default: A0MUSTER)");
  command->add_option("--trigger", slash.trigger_id, "Trigger id; reuse one to simulate a retry");
  command->add_flag("--json", options->json, "Print the raw JSON response");
  command
      ->add_option("command", options->words,
                   "Command in Slack's format, such as '/ir add disk full <@U012AB3CD>'")
      ->required();
  command->footer(
      "Example:\n  muster slack --url http://127.0.0.1:8080 --secret-file signing-secret \\\n"
      "    --user U012AB3CD --channel C012AB3CD '/ir list'");
  command->callback([options, &action] { action = [options] { return slack(*options); }; });
}

}  // namespace node::cli
