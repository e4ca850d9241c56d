// `muster settings`: sets, lists and removes the cluster's settings, and moves a file's there.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <iostream>
#include <memory>
#include <thread>

#include "node/cli/cluster/commands.h"
#include "node/cli/cluster/section_commands.h"
#include "node/cli/common/peer_action.h"
#include "node/config/config.h"
#include "node/config/file_edit.h"
#include "node/config/setting_places.h"
#include "node/os/text_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/sha256.h"

namespace node::cli {
namespace {

struct SharedSettingOptions : SectionOptions {
  std::string keep;
};

int change_shared_section(const SharedSettingOptions& options, AdminClient& client, bool removes) {
  const auto query = wait_query(options.wait);
  if (!query) return failed(query.error(), kUnusable);
  const auto answer =
      send_section_change(options, client, "/settings/" + options.name + *query, removes);
  if (!answer) return failed(answer.error(), client.failure());
  if (options.json) std::cout << slack::json_text(*answer) << "\n";
  print_section_change(options, *answer);
  return wait_outcome(slack::child(*answer, "wait"), options.wait);
}

// Returns GET /settings once the peer has loaded this text, which takes it about two seconds.
crdt::Result<nlohmann::json> await_loaded_file(AdminClient& client, const std::string& text) {
  constexpr int kAttemptsMax = 100;
  for (int attempt = 0; attempt < kAttemptsMax; ++attempt) {
    auto listing = client.ask("GET", "/settings");
    if (!listing || slack::string_at(*listing, "file_hash") == slack::sha256_hex(text))
      return listing;
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
  }
  return crdt::Error("the peer has not loaded this file; `muster doctor` says why");
}

// Keeps the file's mode, and any symbolic link to it.
crdt::Result<void> remove_from_file(const std::string& path, const std::string& text,
                                    const nlohmann::json& wanted, AdminClient& client) {
  const auto reduced = reduce_config_text(text, wanted);
  if (!reduced) return reduced.error();
  if (const auto now = read_text_file(path); !now || now->text != text)
    return crdt::Error("it has just been changed");
  const std::filesystem::path real = std::filesystem::canonical(path);
  const auto mode = std::filesystem::status(real).permissions();
  if (auto written = replace_file(real, *reduced); !written) return written;
  std::filesystem::permissions(real, mode);
  if (const auto loaded = await_loaded_file(client, *reduced); !loaded) return loaded.error();
  return {};
}

std::vector<std::string> files_no_longer_named(const nlohmann::json& before,
                                               const nlohmann::json& after,
                                               const std::filesystem::path& folder) {
  const nlohmann::json earlier = before.flatten();
  const nlohmann::json rest = after.flatten();
  std::vector<std::string> files;
  for (const auto& item : earlier.items()) {
    if (!item.key().ends_with("_file") || std::count(rest.begin(), rest.end(), item.value()) > 0)
      continue;
    const std::filesystem::path file = folder / slack::string_at(earlier, item.key());
    if (std::error_code unknown; std::filesystem::is_regular_file(file, unknown))
      files.push_back(file);
  }
  return files;
}

void print_moved_settings(const std::vector<std::string>& moved,
                          const std::vector<std::string>& unused) {
  if (moved.empty()) {
    std::cout << "Nothing was moved.\n";
    return;
  }
  std::cout << "Moved to the cluster: " << slack::comma_list(moved)
            << ".\nRun this on the other peers too, because their files take precedence.\n";
  if (!unused.empty())
    std::cout << "The peer no longer reads these files, so you can delete them:\n";
  for (const std::string& file : unused) std::cout << "  " << file << "\n";
}

// The peer stores each section itself, because only it may have the variables with the secrets.
int move_shared_sections(const SharedSettingOptions& options, AdminClient& client) {
  const std::string& path = options.admin.config;
  if (path.empty()) return failed(crdt::Error("name the peer's file with --config"), kUnusable);
  const auto query = wait_query(options.wait);
  if (!query) return failed(query.error(), kUnusable);
  const auto file = read_text_file(path);
  if (!file) return failed(file.error(), kUnusable);
  const auto listing = await_loaded_file(client, file->text);
  if (!listing) return failed(listing.error());
  const nlohmann::json before = parse_config(file->text, path).value();
  nlohmann::json wanted = before;
  std::vector<std::string> moved;
  int code = kDone;
  for (const nlohmann::json& one : slack::child(*listing, "sections")) {
    const std::string name = slack::string_at(one, "name");
    const auto section = find_setting_section(name);
    if (!section || one.at("file").is_null() || (!options.name.empty() && options.name != name))
      continue;
    const auto answer =
        client.ask("POST", crdt::concat("/settings/", name, *query, "&keep=", options.keep,
                                        options.yes ? "&confirm=true" : ""));
    const int outcome = answer ? wait_outcome(slack::child(*answer, "wait"), options.wait)
                               : failed(crdt::Error(crdt::concat(
                                     name, " stays in the file: ", answer.error().message)));
    code = std::max(code, outcome);
    if (outcome != kDone) continue;
    erase_section(wanted, *section);
    moved.push_back(name);
  }
  const auto removed =
      moved.empty() ? crdt::Result<void>() : remove_from_file(path, file->text, wanted, client);
  if (!removed)
    return failed(crdt::Error("the cluster has the settings for " + slack::comma_list(moved) +
                              ", but you must remove them from " + path + ": " +
                              removed.error().message));
  const auto unused =
      files_no_longer_named(before, wanted, std::filesystem::path(path).parent_path());
  if (options.json) {
    std::cout << slack::json_text({{"moved", moved}, {"unused_files", unused}}) << "\n";
  } else {
    print_moved_settings(moved, unused);
  }
  return code;
}

using SharedSettingCommand = int (*)(const SharedSettingOptions&, AdminClient&);

int run_settings_command(SharedSettingOptions options, SharedSettingCommand run) {
  if (!options.name.empty()) {
    const auto section = find_setting_section(options.name);
    if (!section) return failed(section.error(), kUnusable);
    if (const auto read = read_section_words(*section, options); !read)
      return failed(read.error(), kUnusable);
    options.name = section->name;
  }
  return run_with_peer(options, run, AdminClient::kWriteConcernTimeout);
}

}  // namespace

void add_settings(CLI::App& app, Action& action) {
  CLI::App* group =
      app.add_subcommand("settings", "Set Slack, webhooks, backups and more for all peers");
  group->require_subcommand(1);
  const std::string example = "Example:\n  muster settings set slack bot_token_file=new-token";
  group->footer(example);
  const auto options = std::make_shared<SharedSettingOptions>();
  const auto add = [&](const char* name, const char* what, const std::string& footer,
                       SharedSettingCommand run) {
    CLI::App* command = group->add_subcommand(name, what)->footer(footer);
    add_admin_options(*command, options->admin);
    command->add_flag("--json", options->json, "Print the result as JSON");
    return command->callback([options, &action, run] {
      require_peer(options->admin);
      action = [options, run] { return run_settings_command(*options, run); };
    });
  };
  CLI::App* set = add(
      "set", "Set or change a section for the whole cluster",
      "Settings that are not given stay, and KEY= removes one. Give a secret such as bot_token\n"
      "as bot_token_file=FILE or bot_token_env=VARIABLE. docs/guides/settings.md lists the "
      "keys.\n\n" +
          example,
      [](const auto& given, AdminClient& client) {
        return change_shared_section(given, client, false);
      });
  add("list", "Show the settings, without their secrets", "Example:\n  muster settings list",
      [](const auto& given, AdminClient& client) {
        return list_sections(given, client, "/settings", "section");
      });
  CLI::App* remove = add("remove", "Remove a section from the cluster",
                         "Example:\n  muster settings remove webhooks.tickets",
                         [](const auto& given, AdminClient& client) {
                           return change_shared_section(given, client, true);
                         });
  CLI::App* move = add(
      "move", "Move the settings in this peer's file to the cluster",
      "Without a section, it moves all. Run it on each peer.\n\nExample:\n  muster settings move",
      move_shared_sections);
  for (CLI::App* command : {set, remove, move}) {
    command
        ->add_option("section", options->name,
                     "slack, urls, webhooks.NAME, s3, oidc, retention, heartbeat, tracker, "
                     "personas or a provider")
        ->required(command != move);
    command->add_flag("--yes", options->yes,
                      "Do not ask before shortening the retention, or before leaving someone on "
                      "call who cannot be paged");
    add_wait_options(*command, options->wait);
  }
  set->add_option("settings", options->words, "KEY=VALUE");
  move->add_option("--keep", options->keep, "Whose settings count if the two differ")
      ->transform(CLI::IsMember({"file", "cluster"}, CLI::ignore_case));
}

}  // namespace node::cli
