// `muster config dump`: writes the applied settings as a file for `muster apply`.
#include <CLI/CLI.hpp>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>
#include "node/cli/common/admin_client.h"
#include "node/cli/data/commands.h"
#include "node/os/log.h"
#include "node/os/new_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/json/yaml_writer.h"
#include "slack/features.h"

namespace node::cli {
namespace {

struct DumpOptions {
  AdminOptions admin;
  std::string file;
  bool json = false;
};

// The route of the sections needs an operator. That of the keys would leave out people in silence.
crdt::Result<nlohmann::json> read_sections(AdminClient& client) {
  nlohmann::json file{{"version", 1}};
  for (const slack::SharedKey& shared : slack::app_hooks().shared_keys) {
    const std::string section(shared.section);
    if (section.empty()) continue;
    const auto answer = client.ask("GET", "/api/v1/configuration?section=" + section);
    if (!answer) return answer.error();
    if (!slack::child(*answer, "value").empty()) file[section] = slack::child(*answer, "value");
    for (const nlohmann::json& rival : slack::child(*answer, "conflicts")) {
      std::cerr
          << "Warning: " << escape_control(slack::string_at(rival, "key"))
          << " has concurrent values. The file has the one in use, and applying it settles that.\n";
    }
  }
  return {boost::system::in_place_value, std::move(file)};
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

int dump_config(const DumpOptions& options) {
  NewFile out;
  const bool to_file = !options.file.empty() && options.file != "-";
  if (const auto opened = to_file ? out.open(options.file) : crdt::Result<void>(); !opened)
    return failed(opened.error(), kUnusable);
  auto client = AdminClient::open(options.admin);
  if (!client) return failed(client.error(), kUnusable);
  const auto file = read_sections(*client);
  if (!file) return failed(file.error(), client->failure());
  const std::string text = options.json ? file->dump(2) + '\n' : dump_as_yaml(*file);
  if (!to_file) {
    std::cout << text;
    return kDone;
  }
  auto written = out.write(text);
  if (written) written = out.finish();
  return written ? kDone : failed(written.error());
}

}  // namespace

void add_config_dump(CLI::App& config, Action& action) {
  const auto options = std::make_shared<DumpOptions>();
  CLI::App* command =
      config.add_subcommand("dump", "Write the applied settings as a file for `muster apply`");
  add_admin_options(*command, options->admin);
  command->add_option("--to", options->file,
                      "The file to create, or - for standard output (default)");
  command->add_flag("--json", options->json, "Write JSON instead of YAML");
  command->footer(
      "It leaves out what people have changed for themselves: their own contacts, overrides and\n"
      "swaps. Applying the file keeps those.\n\n"
      "Example:\n  muster config dump --to muster.yaml");
  command->callback([options, &action] {
    require_peer(options->admin);
    action = [options] { return dump_config(*options); };
  });
}

}  // namespace node::cli
