// `muster config`: reads and sets the keys that all peers share.
#include <CLI/CLI.hpp>
#include <chrono>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include "node/cli/cluster/risks.h"
#include "node/cli/common/admin_client.h"
#include "node/cli/common/machine_time.h"
#include "node/cli/common/wait_options.h"
#include "node/cli/data/commands.h"
#include "node/cli/data/config_text.h"
#include "node/os/log.h"
#include "node/os/named_file.h"
#include "node/os/text_file.h"
#include "slack/base/json/exact_json.h"
#include "slack/base/json/json_file.h"
#include "slack/base/text/form.h"
#include "slack/base/text/utf8.h"
#include "slack/features.h"

namespace node::cli {
namespace {

using nlohmann::json;

struct ConfigOptions {
  AdminOptions admin;
  WaitOptions wait;
  std::string key;  // For `list`, the prefix.
  std::optional<std::string> value;
  std::string value_file;
  std::optional<std::string> if_version;
  bool yes = false;
  bool json = false;
};

std::string target_of(const std::string& key) {
  return "/config/" + slack::form_encode("", key).substr(1);
}

// Text that is not JSON becomes a string, so that users need no nested quotes.
crdt::Result<json> value_of(const std::string& text) {
  if (slack::to_valid_utf8(text) != text) return crdt::Error("the value is not valid UTF-8");
  if (!json::accept(text)) return json(text);
  constexpr std::size_t kNestingMax = slack::kJsonNestingMax - 1;  // The request adds one level.
  auto value = slack::parse_exact_json(text, kNestingMax);
  if (value) return *std::move(value);
  return crdt::Error("the value is nested more than " + std::to_string(kNestingMax) +
                     " levels deep");
}

int show(const ConfigOptions& options, const AdminClient& client,
         const crdt::Result<json>& answer) {
  if (!answer) return failed(answer.error(), client.failure());
  const json wait = answer->value("wait", json());
  for (const json& warning : slack::child(*answer, "warnings")) {
    std::cerr << "Warning: " << shown_sentence(warning.get<std::string>()) << "\n";
  }
  if (options.json) {
    std::cout << slack::exact_json_text(*answer) << "\n";
    return wait_outcome(wait, options.wait);
  }
  if (slack::true_at(*answer, "deleted")) {
    std::cout << "deleted " << options.key << "\n";
  } else {
    std::cout << config_value_text(*answer) << "\n";
    std::cerr << "version " << answer->value("version", "") << ", set by "
              << escape_control(answer->value("set_by", "")) << "\n";
    print_config_conflicts(*answer, "");
  }
  print_wait(wait, options.wait, std::cerr);
  return wait_outcome(wait, options.wait);
}

int get(const ConfigOptions& options) {
  auto client = AdminClient::open(options.admin);
  if (!client) return failed(client.error(), kUnusable);
  const auto answer = client->ask_exact("GET", target_of(options.key));
  return show(options, *client, answer);
}

int list_keys(const ConfigOptions& options) {
  auto client = AdminClient::open(options.admin);
  if (!client) return failed(client.error(), kUnusable);
  const std::string target = "/config?" + slack::form_encode("prefix", options.key) + "&";
  json all = json::array();
  std::string after;
  do {
    const auto page = client->ask_exact("GET", target + slack::form_encode("after", after));
    if (!page) return failed(page.error(), client->failure());
    for (const json& entry : slack::child(*page, "keys")) {
      options.json ? all.push_back(entry) : print_config_line(entry);
    }
    after = slack::string_at(*page, "next");
  } while (!after.empty());
  if (options.json) std::cout << slack::exact_json_text({{"keys", std::move(all)}}) << "\n";
  return kDone;
}

int change_key(const ConfigOptions& options, std::string_view method, json body) {
  const auto query = wait_query(options.wait);
  if (!query) return failed(query.error(), kUnusable);
  auto client = AdminClient::open(options.admin, AdminClient::kWriteConcernTimeout);
  if (!client) return failed(client.error(), kUnusable);
  if (options.if_version) body["if_version"] = *options.if_version;
  const auto answer = send_confirmed(options.yes, [&](bool is_confirmed) {
    body["confirm"] = is_confirmed;  // A peer of 0.6.0 would refuse it in the query of a DELETE.
    return client->call(method, target_of(options.key) + *query, body);
  });
  return show(options, *client,
              answer ? exact_body_in(*answer, client->address()) : answer.error());
}

// The keys that Muster itself reads are parsed like a file for `muster apply`.
crdt::Result<json> value_to_set(const ConfigOptions& options) {
  const bool strict = slack::app_hooks().reads(options.key);
  if (options.value) {
    const bool is_object = without_padding(*options.value).starts_with('{');
    return strict && is_object ? slack::parse_json_file(*options.value) : value_of(*options.value);
  }
  if (options.value_file.empty()) return crdt::Error("a value or --file is required");
  if (strict) return read_edited_file(options.value_file);
  const auto bytes = read_text_input(options.value_file);
  if (!bytes) return bytes.error();
  const auto text = slack::decode_text_file(*bytes);
  return value_of(std::string(without_padding(text ? *text : *bytes)));
}

int set(const ConfigOptions& options) {
  const auto value = value_to_set(options);
  if (!value) return failed(value.error(), kUnusable);
  return change_key(options, "PUT", {{"value", *value}});
}

int delete_key(const ConfigOptions& options) { return change_key(options, "DELETE", nullptr); }

CLI::App* add_config_command(CLI::App& config, const char* name, const char* what,
                             const std::shared_ptr<ConfigOptions>& options, Action& action,
                             int (*run)(const ConfigOptions&)) {
  CLI::App* command = config.add_subcommand(name, what);
  add_admin_options(*command, options->admin);
  command->add_flag("--json", options->json, "Print the peer's response as JSON");
  command->callback([options, &action, run] {
    require_peer(options->admin);
    action = [options, run] { return run(*options); };
  });
  return command;
}

CLI::App* add_one(CLI::App& config, const char* name, const char* what,
                  const std::shared_ptr<ConfigOptions>& options, Action& action,
                  int (*run)(const ConfigOptions&)) {
  CLI::App* command = add_config_command(config, name, what, options, action, run);
  command->add_option("key", options->key, "Key, such as oncall/channel")
      ->required()
      ->check([](const std::string& key) { return std::string(key.empty() ? "is empty" : ""); });
  return command;
}

void add_config_list(CLI::App& config, Action& action) {
  auto options = std::make_shared<ConfigOptions>();
  CLI::App* command = add_config_command(
      config, "list", "Print keys and values, separated by a tab", options, action, list_keys);
  command->add_option("prefix", options->key, "Only keys with this prefix");
  command->footer("Example:\n  muster config list oncall/");
}

void add_config_delete(CLI::App& config, Action& action) {
  auto options = std::make_shared<ConfigOptions>();
  CLI::App* command =
      add_one(config, "delete", "Delete a key on every peer", options, action, delete_key);
  command->add_option("--if-version", options->if_version,
                      "Delete the key only if it has this version on this peer");
  command->add_flag("--yes", options->yes, kAcceptRisksHelp);
  add_wait_options(*command, options->wait);
  command->footer("A value that another peer sets concurrently survives the deletion.\n\n" +
                  std::string(wait_help()) + "\nExample:\n  muster config delete oncall/channel");
}

}  // namespace

void add_config(CLI::App& app, Action& action) {
  CLI::App* config =
      app.add_subcommand("config", "Manage incident settings and other replicated keys");
  config->require_subcommand(1);
  config->footer(
      "Muster reads incident/settings and incident/playbooks/NAME. Other keys are yours.\n"
      "A peer's own settings are in its configuration file.\n\n"
      "Example:\n  muster config set oncall/channel C012AB3CD");
  auto getting = std::make_shared<ConfigOptions>();
  add_one(*config, "get", "Print a key's value, and its version on standard error", getting, action,
          get)
      ->footer("Example:\n  muster config get oncall/channel");
  auto setting = std::make_shared<ConfigOptions>();
  CLI::App* command = add_one(*config, "set", "Set a key on every peer", setting, action, set);
  CLI::Option* value =
      command->add_option("value", setting->value, "JSON value; other text is stored as a string");
  command
      ->add_option("--file", setting->value_file,
                   "Read the value from this file, or - for standard input")
      ->excludes(value);
  command->add_option(
      "--if-version", setting->if_version,
      "Set the key only if it has this version on this peer; '' requires a new key");
  command->add_flag("--yes", setting->yes, kAcceptRisksHelp);
  add_wait_options(*command, setting->wait);
  command->footer(
      "--if-version is checked on one peer only. Both sides of a network partition can set a key,\n"
      "which then shows both values until it is set again. --wait all makes this less likely.\n\n" +
      std::string(wait_help()) +
      "\nExample:\n  muster config set oncall/channel C012AB3CD --if-version '' --wait all");
  add_config_list(*config, action);
  add_config_delete(*config, action);
  add_config_watch(*config, action);
  add_config_dump(*config, action);
}

}  // namespace node::cli
