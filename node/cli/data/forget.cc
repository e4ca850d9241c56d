#include "node/cli/data/forget.h"

#include <unistd.h>

#include <CLI/CLI.hpp>
#include <chrono>
#include <iostream>
#include <memory>
#include <string>

#include "node/cli/common/admin_client.h"
#include "node/cli/common/wait_options.h"
#include "node/core/display_text.h"
#include "slack/text/calendar.h"

namespace node::cli {
namespace {

struct ForgetOptions {
  AdminOptions admin;
  WaitOptions wait;
  std::string before;
  std::string channel;
  bool yes = false;
  bool json = false;
};

constexpr const char* kForgetHelp =
    R"(--before: events of the timeline and answers given, in all channels; tasks stay.
--channel: the tasks, events and answers of one channel, all that was made until now.

What is younger than 25 hours cannot be forgotten with --before. Whoever has taken it
refuses and hides what is forgotten from then on, and removes its rows within a day; the
octets lie in the files of the store until others are written there. A peer that is away
takes it when it comes, and what it brings of it is forgotten, too; so is what an import or
a restored backup brings. Where Slack has sent this peer nothing for ten minutes, --channel
ends at the newest that this peer holds. It cannot reach: messages in Slack; what was typed
in another channel; and backups and exports that were made before, or on the same day: a
cluster that is restored whole from one, or another cluster that imports one, has it again.

)";

// The first second of a day, "2026-01-31", in UTC.
crdt::Result<std::int64_t> first_second_of(const std::string& date) {
  if (const auto day = slack::parse_date(date)) {
    return std::chrono::sys_seconds(*day).time_since_epoch().count();
  }
  return crdt::Error("\"" + date + "\" is no date; write it as 2026-01-31");
}

// Whether the person at the terminal means it.
crdt::Result<void> confirm(const ForgetOptions& options) {
  if (options.yes) return {};
  const std::string& what = options.channel.empty() ? options.before : options.channel;
  if (::isatty(STDIN_FILENO) != 1) {
    return crdt::Error("nobody is there to be asked; add --yes if " + what +
                       " is to be forgotten for ever");
  }
  std::cerr << (options.channel.empty() ? "All events and answers before " + what
                                        : "All tasks, events and answers of channel " + what)
            << " will be forgotten on every peer, for ever.\nType " << what << " to go on: ";
  std::string typed;
  std::getline(std::cin, typed);
  if (typed == what) return {};
  return crdt::Error("nothing was forgotten");
}

void print(const nlohmann::json& answer, const ForgetOptions& options) {
  const auto tasks = answer.find("tasks");
  if (tasks != answer.end()) {
    std::cout << "forgotten: " << plural(tasks->get<std::uint64_t>(), "task")
              << " and all events and answers of the channel\n";
  } else {
    std::cout << "forgotten: all events and answers before that day\n";
  }
  print_wait(answer.at("wait"), options.wait);
  std::cout << "Whoever has it refuses and hides them, and removes their rows within a day.\n";
}

int forget(const ForgetOptions& options) {
  nlohmann::json body;
  if (options.channel.empty()) {
    const auto before = first_second_of(options.before);
    if (!before) return failed(before.error(), kUnusable);
    body["before"] = *before;
  } else {
    body["channel"] = options.channel;
  }
  const auto query = wait_query(options.wait);
  if (!query) return failed(query.error(), kUnusable);
  auto client = AdminClient::open(options.admin, AdminClient::kHeldWithin);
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
      app.add_subcommand("forget", "forget old events, or a channel, on every peer");
  auto* what = command->add_option_group("what", "What is to be forgotten");
  what->add_option("--before", options->before,
                   "events and answers from before this day (UTC), such as 2026-01-31");
  what->add_option("--channel", options->channel,
                   "all of one channel: WORKSPACE/CHANNEL, such as T024BE7LD/C061EG9T2");
  what->require_option(1);
  what->set_help_flag();  // The command has one.
  command->add_flag("--yes", options->yes, "do not ask");
  command->add_flag("--json", options->json, "print what the peer answers");
  add_wait_options(*command, options->wait);
  add_admin_options(*command, options->admin);
  command->footer(std::string(kForgetHelp) + wait_help() +
                  "\nExamples:\n"
                  "  muster forget --before 2026-01-31 --data /var/lib/muster/store\n"
                  "  muster forget --channel T024BE7LD/C061EG9T2 --wait all --data DIR");
  command->callback([options, &action] {
    require_peer(options->admin);
    action = [options] { return forget(*options); };
  });
}

}  // namespace node::cli
