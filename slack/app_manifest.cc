#include "slack/app_manifest.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "slack/base/text/ascii.h"
#include "slack/base/text/unicode.h"
#include "slack/features.h"

namespace slack {
namespace {

// With Socket Mode, Slack sends no HTTP requests. Only a browser's OAuth redirect needs a URL.
void enable_socket_mode(nlohmann::json& app, bool has_public_url) {
  for (nlohmann::json& command : app["features"]["slash_commands"]) command.erase("url");
  app["settings"]["event_subscriptions"].erase("request_url");
  app["settings"]["interactivity"].erase("request_url");
  app["settings"]["socket_mode_enabled"] = true;
  if (!has_public_url) app["oauth_config"].erase("redirect_urls");
}

// Slack derives a user name from it, and refuses a manifest if it cannot.
std::string bot_name(std::string_view app_name) {
  std::string name = to_ascii(app_name);
  const auto is_alphanumeric = [](char c) { return is_letter(c) || is_digit(c); };
  std::erase_if(
      name, [&](char c) { return !is_alphanumeric(c) && !std::string_view(" -_.").contains(c); });
  return std::ranges::any_of(name, is_alphanumeric) ? std::string(trim(name)) : "Muster";
}

}  // namespace

nlohmann::json app_manifest(const AppManifestOptions& options) {
  using nlohmann::json;
  const auto url = [&](std::string_view path) { return options.public_url + std::string(path); };
  json commands = json::array();
  json shortcuts = json::array();
  std::set<std::string_view> events;
  for (const auto& feature : make_features()) {
    const SlackManifest manifest = slack_manifest_of(*feature);
    events.insert(manifest.events.begin(), manifest.events.end());
    for (const ShortcutInfo& shortcut : manifest.shortcuts) {
      shortcuts.push_back({{"name", shortcut.name},
                           {"type", shortcut.on_message ? "message" : "global"},
                           {"callback_id", shortcut.callback_id},
                           {"description", shortcut.description}});
    }
    for (const CommandInfo& command : manifest.commands) {
      const std::string name(command.name);
      commands.push_back({{"command", name.empty() ? options.incident_command : name},
                          {"url", url(kCommandsPath)},
                          {"description", command.description},
                          {"usage_hint", command.usage_hint},
                          {"should_escape", true}});
    }
  }
  json app;
  app["_metadata"] = {{"major_version", 1}, {"minor_version", 1}};
  app["display_information"] = {
      {"name", options.name},
      {"description", "Incident response in every channel, and profiles that follow your status."}};
  app["features"] = {
      {"app_home",
       {{"home_tab_enabled", true},
        {"messages_tab_enabled", true},
        {"messages_tab_read_only_enabled", false}}},
      {"bot_user", {{"display_name", bot_name(options.name)}, {"always_online", true}}},
      {"shortcuts", shortcuts},
      {"slash_commands", commands}};
  const Scopes scopes = app_scopes();
  app["oauth_config"] = {{"redirect_urls", json::array({url(kOAuthCallbackPath)})},
                         {"scopes", {{"bot", scopes.bot}, {"user", scopes.user}}}};
  app["settings"] = {
      {"event_subscriptions", {{"request_url", url(kEventsPath)}, {"bot_events", events}}},
      {"interactivity", {{"is_enabled", true}, {"request_url", url(kInteractionsPath)}}},
      {"org_deploy_enabled", options.organization},
      {"socket_mode_enabled", false},
      {"token_rotation_enabled", options.token_rotation}};
  if (options.socket_mode) enable_socket_mode(app, !options.public_url.empty());
  return app;
}

}  // namespace slack
