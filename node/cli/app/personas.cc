// `muster personas`: lists, exports and removes onboarded users. See docs/guides/personas.md.
#include <iostream>
#include <memory>
#include "node/cli/app/commands.h"
#include "node/cli/app/persona_client.h"
#include "node/cli/app/persona_export.h"
#include "node/cli/app/team_option.h"
#include "node/cli/common/status_table.h"
#include "node/os/log.h"
#include "slack/base/ids/slack_id.h"
#include "slack/workspace/persona/input/emoji.h"

namespace node::cli {
namespace {

using nlohmann::json;
using PersonaRows = std::vector<std::vector<std::string>>;

struct PersonaSelection {
  AdminOptions admin;
  std::string team;
  std::string user;
  std::string emoji;
  bool json = false;
};

crdt::Result<std::string> parse_user_option(std::string_view text) {
  return slack::parse_id(text, "UW");
}

// Joins the members that are not empty.
std::string persona_cell(const json& object, std::initializer_list<const char*> names) {
  std::string cell;
  for (const char* name : names) {
    const std::string value = escape_control(object.value(name, ""));
    if (!value.empty()) cell.append(cell.empty() ? "" : ": ").append(value);
  }
  return cell.empty() ? "-" : cell;
}

void add_persona_rows(const json& user, PersonaRows& rows) {
  const std::string team = persona_cell(user, {"team"});
  const std::string id = persona_cell(user, {"user"});
  const std::string state = persona_cell(user, {"state", "error"});
  const std::string queue = persona_cell(user, {"queue"});
  if (user.at("pairs").empty()) rows.push_back({team, id, state, queue, "-", "-", "-"});
  for (const auto& [emoji, pair] : user.at("pairs").items()) {
    std::string picture = persona_cell(pair, {"picture_state", "picture_error"});
    if (picture == "-" && !pair.value("picture", "").empty()) picture = "stored";
    const char* mark = pair.value("warning", "").empty() ? "" : " (does not exist)";
    rows.push_back({team, id, state, queue, escape_control(emoji) + mark,
                    persona_cell(pair, {"name"}), picture});
  }
}

int list_personas(const PersonaSelection& options) {
  auto client = PersonaClient::open(options.admin, options.team);
  if (!client) return failed(client.error(), kUnusable);
  json users = json::array();
  const auto listed = client->list(options.user, [&](const json& user) { users.push_back(user); });
  if (!listed) return failed(listed.error(), client->failure());
  if (options.json) {
    std::cout << json{{"users", std::move(users)}}.dump() << "\n";
    return kDone;
  }
  PersonaRows rows = {{"team", "user", "state", "queue", "emoji", "name", "picture"}};
  for (const json& user : users) add_persona_rows(user, rows);
  std::cout << (users.empty() ? "No onboarded users found.\n" : draw_rows(rows));
  return kDone;
}

int remove_persona(const PersonaSelection& options) {
  auto client = PersonaClient::open(options.admin, options.team);
  if (!client) return failed(client.error(), kUnusable);
  const auto answer = client->remove(options.user, options.emoji);
  if (!answer) return failed(answer.error(), client->failure());
  if (options.json) {
    std::cout << answer->dump() << "\n";
  } else if (options.emoji.empty()) {
    std::cout << "Disconnecting " << options.user
              << ". Muster restores the profile, then deletes the token, pairs and pictures.\n";
  } else {
    std::cout << "Removed the " << options.emoji << " pair of " << options.user << ".\n";
  }
  return kDone;
}

// Adds what the subcommands share. The result lives as long as `command`.
template <class Options>
Options& bind_persona_command(CLI::App& command, Action& action, int (*perform)(const Options&)) {
  auto options = std::make_shared<Options>();
  add_admin_options(command, options->admin);
  command.add_flag("--json", options->json, "Print the result as JSON");
  command.callback([options, &action, perform] {
    require_peer(options->admin);
    action = [options, perform] { return perform(*options); };
  });
  return *options;
}

std::string persona_example(const std::string& words) {
  return "Example:\n  muster personas " + words;
}

void add_personas_list(CLI::App& personas, Action& action) {
  CLI::App& command = *personas.add_subcommand("list", "Show users, their state and their pairs");
  auto& options = bind_persona_command(command, action, list_personas);
  add_team_option(command, options.team, "Only this workspace");
  add_parsed_option(command, "--user", options.user, parse_user_option, "Only this user");
  command.footer(persona_example("list --team T012AB3CD"));
}

void add_personas_export(CLI::App& personas, Action& action) {
  CLI::App& command = *personas.add_subcommand("export", "Write a users.json for muster onboard");
  auto& options = bind_persona_command(command, action, export_personas);
  add_team_option(command, options.team);
  CLI::Option* to = command.add_option(
      "--to", options.file, "The file to create, or - for standard output (the default)");
  command.add_option("--folder", options.folder, "A new folder for users.json and the pictures")
      ->excludes(to);
  command.footer("Use --folder to move uploaded pictures to another cluster.\n\n" +
                 persona_example("export --team T012AB3CD --folder personas"));
}

void add_personas_remove(CLI::App& personas, Action& action) {
  CLI::App& command = *personas.add_subcommand("remove", "Remove one pair, or disconnect a user");
  auto& options = bind_persona_command(command, action, remove_persona);
  add_team_option(command, options.team);
  add_parsed_option(command, "user", options.user, parse_user_option, "The user id")->required();
  add_parsed_option(command, "emoji", options.emoji, slack::persona::parse_pair_key,
                    "Remove only this pair");
  command.footer(
      "Without an emoji, Muster restores the user's profile and deletes their token,\n"
      "pairs and pictures.\n\n" +
      persona_example("remove U012AB3CD :palm_tree:"));
}

}  // namespace

void add_personas(CLI::App& app, Action& action) {
  CLI::App& personas = *app.add_subcommand("personas", "List, export or remove users' personas");
  personas.require_subcommand(1);
  personas.footer(persona_example("list"));
  add_personas_list(personas, action);
  add_personas_export(personas, action);
  add_personas_remove(personas, action);
}

}  // namespace node::cli
