#include "node/cli/app/manifest.h"

#include <algorithm>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>
#include <set>

#include "node/cli/common/parsed_option.h"
#include "node/config/base_url.h"
#include "slack/app_manifest.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/form.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"

namespace node::cli {
namespace {

// From Slack's manifest schema.
constexpr std::size_t kAppNameCharsMax = 35;
constexpr std::size_t kSlashCommandCharsMax = 32;

crdt::Result<std::string> parse_app_name(std::string_view text) {
  const std::size_t length = slack::utf8_length(slack::trim_typed(text));
  if (length > 0 && length <= kAppNameCharsMax) return slack::persona::parse_display_name(text);
  return crdt::Error("the name must have 1 to " + std::to_string(kAppNameCharsMax) + " characters");
}

crdt::Result<std::string> parse_slash_name(std::string_view text) {
  text = slack::trim_typed(text);
  if (text.starts_with('/')) text.remove_prefix(1);
  const bool plain = std::all_of(text.begin(), text.end(), [](char c) {
    return slack::is_letter(c) || slack::is_digit(c) || c == '-' || c == '_';
  });
  if (!plain || text.empty() || text.size() >= kSlashCommandCharsMax) {
    return crdt::Error("a command is a slash and 1 to " +
                       std::to_string(kSlashCommandCharsMax - 1) +
                       " letters, digits, hyphens or underscores");
  }
  return std::string("/").append(slack::to_lower(text));
}

struct ManifestCommandOptions : slack::AppManifestOptions {
  bool link = false;
};

int print_manifest(const ManifestCommandOptions& options) {
  const nlohmann::json manifest = slack::app_manifest(options);
  std::set<std::string> commands;
  for (const nlohmann::json& command : manifest.at("features").at("slash_commands")) {
    if (commands.insert(command.value("command", "")).second) continue;
    return failed(crdt::Error("another feature already uses " + options.incident_command),
                  kUnusable);
  }
  std::cout << (options.link ? create_app_link(options) : manifest.dump(2)) << "\n";
  return kDone;
}

}  // namespace

crdt::Result<std::string> parse_app_url(std::string_view text) {
  const auto url = parse_base_url(text);
  if (!url) return url.error();
  if (!url->secure) return crdt::Error("the URL must use https:// unless the host is loopback");
  for (const char* path :
       {"/slack/commands", "/slack/events", "/slack/interactions", "/slack/oauth/callback"}) {
    if (!url->text.ends_with(path)) continue;
    return crdt::Error(std::string("leave out ") + path + "; Muster adds its own paths to the URL");
  }
  return url->text;
}

std::string create_app_link(const slack::AppManifestOptions& options) {
  std::string link = "https://api.slack.com/apps?new_app=1&";
  for (const char c : slack::form_encode("manifest_json", slack::app_manifest(options).dump())) {
    link += c == '+' ? "%20" : std::string(1, c);  // Not every URL decoder reads "+" as a space.
  }
  return link;
}

void add_manifest(CLI::App& app, Action& action) {
  auto options = std::make_shared<ManifestCommandOptions>();
  CLI::App* command = app.add_subcommand("manifest", "Print the Slack app manifest as JSON");
  add_parsed_option(*command, "--url", options->public_url, parse_app_url,
                    "The cluster's public https:// URL, as in slack.public_url");
  command->add_flag("--socket-mode", options->socket_mode,
                    "Receive requests over Socket Mode; only OAuth then needs --url");
  add_parsed_option(*command, "--name", options->name, parse_app_name,
                    "The app's name (default: " + options->name + ")");
  add_parsed_option(*command, "--incident-command", options->incident_command, parse_slash_name,
                    "The slash command for incidents (default: " + options->incident_command + ")");
  command->add_flag("--token-rotation", options->token_rotation,
                    "Use expiring tokens; needs OAuth");
  command->add_flag("--organization", options->organization,
                    "Allow installation across an Enterprise Grid organization");
  CLI::Option* link = command->add_flag("--link", options->link,
                                        "Print a link that creates the app from the manifest");
  command->add_flag("--json")->description("Print JSON (the default)")->excludes(link);
  command->footer(
      "Paste the output at https://api.slack.com/apps under Create New App, From a manifest.\n"
      "\nExample:\n  muster manifest --url https://muster.example.com\n"
      "  muster manifest --socket-mode");
  command->callback([options, &action] {
    if (options->public_url.empty() && !options->socket_mode) {
      throw CLI::RequiredError("--url or --socket-mode");
    }
    if (options->public_url.empty() && options->token_rotation) {
      throw CLI::ValidationError("--token-rotation", "OAuth needs --url");
    }
    action = [options] { return print_manifest(*options); };
  });
}

}  // namespace node::cli
