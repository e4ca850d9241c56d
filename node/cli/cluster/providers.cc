// `muster providers`: sets, tests, lists and removes the cluster's paging providers.
#include <CLI/CLI.hpp>
#include <iostream>
#include <memory>
#include "node/cli/cluster/commands.h"
#include "node/cli/cluster/section_commands.h"
#include "node/cli/common/peer_action.h"
#include "node/cli/common/wait_options.h"
#include "node/findings/fields.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/contacts/provider.h"

namespace node::cli {
namespace {

constexpr std::string_view kProvidersPath = "/api/v1/providers";

struct ProviderOptions : SectionOptions {
  std::string test_to;

  [[nodiscard]] std::string path() const {
    return crdt::concat(kProvidersPath, "/", slack::to_lower(slack::trim(name)));
  }
};

// `printed` is what --json shows besides the result.
int send_provider_test(const ProviderOptions& options, AdminClient& client,
                       nlohmann::json printed) {
  const auto answer = client.ask("POST", options.path() + "/test-page", {{"to", options.test_to}});
  if (answer) printed.update(*answer);
  if (options.json && !printed.empty()) std::cout << slack::json_text(printed) << "\n";
  if (!answer) return failed(answer.error(), client.failure());
  const std::string error = slack::string_at(answer->at("results").at(0), "error");
  if (!error.empty()) return failed(crdt::Error("the test page was not sent: " + error));
  if (!options.json) std::cout << "The provider has accepted the test page.\n";
  return kDone;
}

int test_provider(const ProviderOptions& options, AdminClient& client) {
  return send_provider_test(options, client, nlohmann::json::object());
}

// A failure is only a warning, because the settings are stored and the server may start later.
void try_mailbox(const ProviderOptions& options, AdminClient& client) {
  const auto answer = client.ask("POST", "/api/v1/mailbox/test");
  if (!answer) {
    std::cerr << "Warning: the mailbox was not tried: " << answer.error().message << "\n";
  } else if (const std::string error = slack::string_at(*answer, "error"); !error.empty()) {
    std::cerr << "Warning: the mailbox does not work: " << slack::escape_control(error) << "\n";
  } else if (!options.json) {
    std::cout << "The login and the folders work.\n";
  }
}

int change_provider(const ProviderOptions& options, AdminClient& client, bool removes) {
  const auto query = wait_query(options.wait);
  if (!query) return failed(query.error(), kUnusable);
  const auto answer = send_section_change(options, client, options.path() + *query, removes);
  if (!answer) return failed(answer.error(), client.failure());
  const std::string name = fields::text_at(*answer, "name");
  const nlohmann::json& wait = slack::child(*answer, "wait");
  if (options.json && options.test_to.empty()) std::cout << slack::json_text(*answer) << "\n";
  print_section_change(options, *answer);
  if (name == slack::oncall::kMailboxSection && !removes) try_mailbox(options, client);
  const int tested = options.test_to.empty() ? kDone : send_provider_test(options, client, *answer);
  return tested != kDone ? tested : wait_outcome(wait, options.wait);
}

int list_providers(const ProviderOptions& options, AdminClient& client) {
  return list_sections(options, client, kProvidersPath, "provider");
}

using ProviderCommand = int (*)(const ProviderOptions&, AdminClient&);

// The secrets are read before the client drops privileges.
int run_provider_command(ProviderOptions options, ProviderCommand run) {
  if (run != list_providers) {
    const auto section = find_provider_section(options.name);
    const auto read = section ? read_section_words(*section, options) : section.error();
    if (!read) return failed(read.error(), kUnusable);
  }
  return run_with_peer(options, run, AdminClient::kWriteConcernTimeout);
}

}  // namespace

void add_providers(CLI::App& app, Action& action) {
  CLI::App* group = app.add_subcommand("providers", "Set how every peer sends pages");
  group->require_subcommand(1);
  const std::string example =
      "Example:\n  muster providers set ntfy url=https://ntfy.sh --test my-topic";
  group->footer(example);
  const auto options = std::make_shared<ProviderOptions>();
  const auto add = [&](const char* name, const char* what, const std::string& footer,
                       ProviderCommand run) {
    CLI::App* command = group->add_subcommand(name, what);
    if (run != list_providers)
      command
          ->add_option(
              "provider", options->name,
              "ntfy, pushover, email, twilio, sms_gateway, telegram, webhook, pagerduty or mailbox")
          ->required();
    add_admin_options(*command, options->admin);
    command->add_flag("--json", options->json, "Print the result as JSON");
    command->footer(footer);
    return command->callback([options, &action, run] {
      require_peer(options->admin);
      action = [options, run] { return run_provider_command(*options, run); };
    });
  };
  CLI::App* set =
      add("set", "Set or change a provider for the whole cluster",
          "Settings that are not given stay, and KEY= removes one. The first time, they start as "
          "those\n"
          "in this peer's config.json. Give a secret such as token as token_file=FILE or\n"
          "token_env=VARIABLE. docs/guides/providers.md lists the settings.\n\n" +
              example,
          [](const ProviderOptions& given, AdminClient& client) {
            return change_provider(given, client, false);
          });
  set->add_option("settings", options->words, "KEY=VALUE");
  set->add_option("--test", options->test_to, "Then send a test page to this address");
  add("test", "Send a test page from this peer",
      "For a call, name the provider voice.\n\nExample:\n  muster providers test email "
      "ann@example.com",
      test_provider)
      ->add_option("recipient", options->test_to,
                   "A topic, an e-mail address, a number, a key or a chat")
      ->required();
  add("list", "Show the settings, without their secrets", "Example:\n  muster providers list",
      list_providers);
  CLI::App* remove = add("remove", "Remove the cluster's settings of a provider",
                         "Example:\n  muster providers remove ntfy",
                         [](const ProviderOptions& given, AdminClient& client) {
                           return change_provider(given, client, true);
                         });
  for (CLI::App* command : {set, remove}) {
    command->add_flag("--yes", options->yes,
                      "Do not ask before leaving someone on call who cannot be paged");
    add_wait_options(*command, options->wait);
  }
}

}  // namespace node::cli
