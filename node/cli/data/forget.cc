// `muster forget`: purges events and stored replies before a date, or all data of one channel.
#include <unistd.h>
#include <CLI/CLI.hpp>
#include <chrono>
#include <iostream>
#include <memory>
#include <string>
#include "node/cli/common/admin_client.h"
#include "node/cli/common/wait_options.h"
#include "node/cli/data/commands.h"
#include "node/core/display_text.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"

namespace node::cli {
namespace {

struct ForgetOptions {
  AdminOptions admin;
  WaitOptions wait;
  std::string before;
  std::string channel;
  std::string alert;
  bool yes = false;
  bool json = false;
};

constexpr const char* kForgetHelp =
    R"(--before purges timeline events and stored replies in all channels, and the alerts that had
ended by then. Tasks are kept. The last 25 hours cannot be purged this way.
--channel purges the tasks, events and replies that one channel has now. If this peer has had no
request from Slack for ten minutes, the purge ends at the newest data that this peer has. If the
channel has had several incidents, add ~1, ~2 and so on for one of them, or ~all.
--alert purges one alert's text, notes and history. An alert that still fires keeps paging: its
notes go at once, and the rest when it ends or is closed.

A peer hides purged data at once and deletes its rows within a day. The bytes stay in the store's
files until they are overwritten. An unreachable peer purges the data when it reconnects. Purged
data that arrives later, from a peer, an import or a restored backup, is purged again.

This does not remove Slack messages, text typed in other channels, the audit log, or backups and
exports made before the purge or on the same day. Restoring a whole cluster from such a file, or
importing it into another cluster, brings the data back.

)";

// Returns the Unix time at which a UTC date such as "2026-01-31" starts.
crdt::Result<std::int64_t> first_second_of(const std::string& date) {
  if (const auto day = slack::parse_date(date)) {
    return std::chrono::sys_seconds(*day).time_since_epoch().count();
  }
  return crdt::Error("\"" + date + "\" is not a valid date; use the form 2026-01-31");
}

// Asks the user to confirm the purge, unless --yes was given.
crdt::Result<void> confirm(const ForgetOptions& options) {
  if (options.yes) return {};
  const std::string what = options.before + options.channel + options.alert;  // One is set.
  if (::isatty(STDIN_FILENO) != 1) {
    return crdt::Error("cannot ask for confirmation without a terminal; add --yes to purge " +
                       what + " permanently");
  }
  std::cerr << (!options.alert.empty()    ? "The text, notes and history of alert "
                : options.channel.empty() ? "All events, replies and ended alerts before "
                                          : "All tasks, events and replies of channel ")
            << what << " will be permanently purged from every peer.\nType " << what
            << " to continue: ";
  std::string typed;
  std::getline(std::cin, typed);
  if (typed == what) return {};
  return crdt::Error("the confirmation did not match; nothing was purged");
}

void print_purged_alert(const nlohmann::json& answer) {
  const std::string id = slack::string_at(answer, "alert");
  if (slack::true_at(answer, "firing")) {
    const bool has_incident = !slack::child(answer, "incidents").empty();
    std::cout
        << "Purged the alert's notes and earlier firings. It still fires, so it keeps paging, "
           "and keeps its\ntext until it ends. To end it now, "
        << (has_incident ? "resolve its incident. If that is over,\n" : "")
        << "run `muster alerts close " << id << "`.\n";
  } else {
    std::cout << "Purged the text, notes and history of alert " << id << ".\n";
  }
  for (const nlohmann::json& incident : slack::child(answer, "incidents")) {
    std::cout << "An incident has a copy of its text. To purge that, run `muster forget --channel "
              << incident.get<std::string>() << "`.\n";
  }
}

void print(const nlohmann::json& answer, const ForgetOptions& options) {
  const auto tasks = answer.find("tasks");
  if (!options.alert.empty()) {
    print_purged_alert(answer);
  } else if (tasks != answer.end()) {
    std::cout << "Purged " << plural(tasks->get<std::uint64_t>(), "task")
              << " and all events and replies of " << options.channel << ".\n";
  } else {
    std::cout << "Purged all events and replies before that day, and the alerts that had ended.\n";
  }
  print_wait(answer.at("wait"), options.wait);
  std::cout
      << "Each peer hides the data when it receives the purge, and deletes it within a day.\n";
}

int forget(const ForgetOptions& options) {
  nlohmann::json body;
  if (!options.alert.empty()) {
    body["alert"] = options.alert;
  } else if (options.channel.empty()) {
    const auto before = first_second_of(options.before);
    if (!before) return failed(before.error(), kUnusable);
    body["before"] = *before;
  } else {
    body["channel"] = options.channel;
  }
  const auto query = wait_query(options.wait);
  if (!query) return failed(query.error(), kUnusable);
  auto client = AdminClient::open(options.admin, AdminClient::kWriteConcernTimeout);
  if (!client) return failed(client.error(), kUnusable);
  if (const auto sure = confirm(options); !sure) return failed(sure.error(), kUnusable);
  const auto answer = client->ask("POST", "/forget" + *query, body);
  if (!answer) return failed(answer.error(), client->failure());
  if (options.json) std::cout << answer->dump() << "\n";
  if (!options.json) print(*answer, options);
  return wait_outcome(answer->at("wait"), options.wait);
}

}  // namespace

void add_forget(CLI::App& app, Action& action) {
  auto options = std::make_shared<ForgetOptions>();
  CLI::App* command =
      app.add_subcommand("forget", "Purge old events, a channel or an alert from every peer");
  command->alias("purge");
  auto* what = command->add_option_group("what", "Data to purge");
  what->add_option("--before", options->before,
                   "Purge events and replies from before this UTC date, such as 2026-01-31");
  what->add_option("--channel", options->channel,
                   "Purge one channel, given as WORKSPACE/CHANNEL, such as T024BE7LD/C061EG9T2");
  what->add_option("--alert", options->alert, "Purge one alert, given by its id");
  what->require_option(1);
  what->set_help_flag();  // The parent command already has --help.
  command->add_flag("--yes", options->yes, "Do not ask for confirmation");
  command->add_flag("--json", options->json, "Print the peer's response as JSON");
  add_wait_options(*command, options->wait);
  add_admin_options(*command, options->admin);
  command->footer(std::string(kForgetHelp) + wait_help() +
                  "\nExamples:\n"
                  "  muster forget --before 2026-01-31\n"
                  "  muster forget --alert a5d41402abc4\n"
                  "  muster forget --channel T024BE7LD/C061EG9T2 --wait all");
  command->callback([options, &action] {
    require_peer(options->admin);
    action = [options] { return forget(*options); };
  });
}

}  // namespace node::cli
