// `muster config dump`: writes the applied settings as a file for `muster apply`.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>
#include <vector>
#include "node/backup/s3/transfer.h"
#include "node/backup/stored_settings.h"
#include "node/cli/common/admin_client.h"
#include "node/cli/common/machine_time.h"
#include "node/cli/common/store_location.h"
#include "node/cli/data/backup_bucket.h"
#include "node/cli/data/commands.h"
#include "node/os/log.h"
#include "node/os/new_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/json/yaml_writer.h"
#include "slack/base/text/ascii.h"
#include "slack/features.h"

namespace node::cli {
namespace {

struct DumpOptions {
  AdminOptions admin;
  std::string file;
  std::string backup;
  std::vector<std::string> only;
  bool json = false;

  [[nodiscard]] bool to_file() const { return !file.empty() && file != "-"; }
};

void warn_in_dump(const std::string& text) {
  std::cerr << "Warning: " << escape_control(text) << "\n";
}

void warn_of_rival_value(const std::string& key) {
  warn_in_dump(
      key + " has concurrent values. The file has the one in use, and applying it settles that.");
}

// The route of the sections needs an operator. That of the keys would leave out people in silence.
crdt::Result<nlohmann::json> read_sections(AdminClient& client) {
  nlohmann::json file{{"version", 1}};
  for (const slack::SharedKey& shared : slack::app_hooks().shared_keys) {
    const std::string section(shared.section);
    if (section.empty()) continue;
    const auto answer = client.ask("GET", "/api/v1/configuration?section=" + section);
    if (!answer) return answer.error();
    if (!slack::child(*answer, "value").empty()) file[section] = slack::child(*answer, "value");
    for (const nlohmann::json& rival : slack::child(*answer, "conflicts"))
      warn_of_rival_value(slack::string_at(rival, "key"));
  }
  return {boost::system::in_place_value, std::move(file)};
}

crdt::Result<NamedFile> open_backup_to_dump(const DumpOptions& options) {
  if (!is_s3_location(options.backup)) return open_to_read(options.backup);
  const AwsVariables variables = read_aws_variables();
  const auto place = enter_store_location({options.admin.config, options.admin.data});
  if (!place) return place.error();
  const auto bucket = open_backup_bucket(options.backup, options.admin.config, variables, {});
  if (!bucket) return bucket.error();
  // In data_dir, the download could fill a running peer's disk.
  auto files = download_backups(
      *bucket->s3, bucket->location, place->cluster, BackupChoice::kNewest, "/var/tmp",
      [](const CopyProgress&) {}, warn_in_dump);
  if (!files) return files.error();
  return std::move(files->front());
}

crdt::Result<nlohmann::json> sections_in_backup(const NamedFile& backup) {
  const auto read = read_settings_in_backup(backup);
  if (!read) return read.error();
  std::cerr << "These are the settings as of " << shown_instant(read->made_at) << ".\n";
  nlohmann::json file{{"version", 1}};
  for (const auto& [key, setting] : read->settings) {
    if (!slack::app_hooks().reads(key)) continue;
    const slack::SharedKey& shared = *slack::app_hooks().find(key);
    const nlohmann::json value = setting.value();
    const bool is_unset = shared.is_family() ? value.is_null() : value.empty();
    if (shared.section.empty() || is_unset) continue;
    nlohmann::json& section = file[std::string(shared.section)];
    (shared.is_family() ? section[key.substr(shared.key.size())] : section) = value;
    if (!setting.siblings.empty()) warn_of_rival_value(key);
  }
  return {boost::system::in_place_value, std::move(file)};
}

// Copies "SECTION" or "SECTION/NAME" from `file` to `chosen`.
crdt::Result<void> choose_for_dump(std::string_view part, const nlohmann::json& file,
                                   nlohmann::json& chosen) {
  const std::string section = slack::to_lower(part.substr(0, part.find('/')));
  const std::string_view name = part.substr(std::min(section.size() + 1, part.size()));
  const auto& keys = slack::app_hooks().shared_keys;
  const auto shared = std::ranges::find(keys, section, &slack::SharedKey::section);
  if (section.empty() || shared == keys.end())
    return crdt::Error("--only: expected a section or an entry, such as policies/checkout");
  if (!name.empty() && !shared->is_family())
    return crdt::Error("--only: " + section + " is applied as a whole; use --only " + section);
  if (name.empty() && file.contains(section)) {
    chosen[section] = file[section];
    return {};
  }
  for (const auto& entry : slack::child(file, section).items()) {
    if (!slack::equal_ignoring_case(entry.key(), name)) continue;
    chosen[section][entry.key()] = entry.value();
    return {};
  }
  return crdt::Error("these settings have no " + std::string(part) +
                     "; check the name, or try an earlier backup");
}

std::string dump_as_yaml(const nlohmann::json& file) {
  std::string text = slack::yaml_comment(
      "The settings of a Muster cluster, for `muster apply`. Keep it private: it has people's "
      "contacts.");
  text += slack::yaml_entry("version", file["version"]);
  for (const auto& [section, entries] : file.items()) {
    if (section == "version") continue;
    if (!entries.is_object()) {
      text += '\n' + slack::yaml_entry(section, entries);
      continue;
    }
    text += '\n' + section + ":\n";
    for (const auto& [name, value] : entries.items()) text += slack::yaml_entry(name, value, 2);
  }
  return text;
}

int write_dump(const nlohmann::json& all, const DumpOptions& options, NewFile& out) {
  nlohmann::json file = options.only.empty() ? all : nlohmann::json{{"version", 1}};
  for (const std::string& part : options.only) {
    if (const auto found = choose_for_dump(slack::trim(part), all, file); !found)
      return failed(found.error());
  }
  const std::string text = options.json ? file.dump(2) + '\n' : dump_as_yaml(file);
  if (!options.to_file()) {
    std::cout << text;
    return kDone;
  }
  auto written = out.write(text);
  if (written) written = out.finish();
  return written ? kDone : failed(written.error());
}

int dump_config(const DumpOptions& options) {
  NewFile out;
  if (const auto opened = options.to_file() ? out.open(options.file) : crdt::Result<void>();
      !opened)
    return failed(opened.error(), kUnusable);
  if (!options.backup.empty()) {
    const auto backup = open_backup_to_dump(options);
    if (!backup) return failed(backup.error(), kUnusable);
    const auto file = sections_in_backup(*backup);
    return file ? write_dump(*file, options, out) : failed(file.error());
  }
  auto client = AdminClient::open(options.admin);
  if (!client) return failed(client.error(), kUnusable);
  const auto file = read_sections(*client);
  return file ? write_dump(*file, options, out) : failed(file.error(), client->failure());
}

}  // namespace

void add_config_dump(CLI::App& config, Action& action) {
  const auto options = std::make_shared<DumpOptions>();
  CLI::App* command =
      config.add_subcommand("dump", "Write the applied settings as a file for `muster apply`");
  add_admin_options(*command, options->admin);
  command->add_option("--to", options->file,
                      "The file to create, or - for standard output (default)");
  command->add_option("--only", options->only,
                      "Write only these sections or entries, such as policies/checkout");
  command
      ->add_option("--backup", options->backup,
                   "Read a backup: a file, an s3:// location, or - for standard input")
      ->excludes("--address")
      ->check([](const std::string& text) { return text.empty() ? "the name is empty" : ""; });
  command->add_flag("--json", options->json, "Write JSON instead of YAML");
  command->footer(
      "It leaves out what people have changed for themselves: their own contacts, overrides and\n"
      "requests for cover. Applying the file keeps those.\n\n"
      "Examples:\n  muster config dump --to muster.yaml\n"
      "  muster config dump --backup monday.backup --only policies/checkout");
  command->callback([options, &action] {
    if (options->backup.empty() || is_s3_location(options->backup)) require_peer(options->admin);
    action = [options] { return dump_config(*options); };
  });
}

}  // namespace node::cli
