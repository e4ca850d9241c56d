#include "simulation/long_run/story/names.h"

#include <algorithm>
#include <sstream>

#include "crdt/base/bytes.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/incident/grammar/verbs.h"
#include "slack/domain/oncall/contacts/provider.h"

namespace simulation::long_run {
namespace {

// The fake Slack has no faults.
std::optional<UnknownName> check_provider_name(const std::string& name) {
  std::vector<std::string> names;
  for (const slack::oncall::Provider& provider : slack::oncall::providers()) {
    if (provider.name != std::string_view("slack")) names.emplace_back(provider.name);
  }
  if (std::ranges::contains(names, name)) return std::nullopt;
  return UnknownName{"what", "expected one of " + slack::comma_list(names)};
}

}  // namespace

void StoryNames::learn(const nlohmann::json& file) {
  for (const auto& section : file.items()) {
    if (!section.value().is_object()) continue;
    for (const auto& entry : section.value().items()) {
      if (entry.value().is_null()) continue;
      entries_.insert(section.key() + '/' + entry.key());
      for (const nlohmann::json& key : slack::child(entry.value(), "keys")) {
        if (key.is_string()) keys_.insert(key.get<std::string>());
      }
    }
  }
}

bool StoryNames::has(const std::string& section, const std::string& name) const {
  return entries_.contains(section + '/' + name);
}

std::optional<UnknownName> StoryNames::require(const char* key, const std::string& section,
                                               const std::string& name) const {
  if (has(section, name)) return std::nullopt;
  return UnknownName{key, crdt::concat(slack::quote_typed(name), " is not under setup.", section)};
}

std::optional<UnknownName> StoryNames::check_who(const Event& event) const {
  if (event.who.empty()) return std::nullopt;
  // Staff also has the addresses of rooms and of PagerDuty.
  if (event.verb == Verb::kRefuseAddress && event.who == "pagerduty/shop") return std::nullopt;
  if (event.verb == Verb::kRefuseAddress && event.who.starts_with("room/"))
    return require("who", "rooms", event.who.substr(event.who.find('/') + 1));
  return require("who", "people", event.who);
}

std::optional<UnknownName> StoryNames::check_command(const std::string& text) const {
  std::istringstream words(slack::to_lower(text));
  std::string word;
  words >> word;
  if (word.ends_with(':')) word.pop_back();
  if (word != "attach" && word != "close" && slack::incident::grammar::verbs_called(word).empty())
    return UnknownName{"with", slack::quote_typed(word) + " is not a command such as ack"};
  while (words >> word) {
    if (!word.starts_with('@')) continue;
    if (auto unknown = require("with", "people", word.substr(1))) return unknown;
  }
  return std::nullopt;
}

std::optional<UnknownName> StoryNames::check_rename(const Event& event) {
  const std::size_t slash = event.what.find('/');
  if (slash == std::string::npos)
    return UnknownName{"what", "expected an entry such as schedules/days"};
  const std::string section = event.what.substr(0, slash);
  auto unknown = require("what", section, event.what.substr(slash + 1));
  if (!unknown) entries_.insert(section + '/' + event.with);
  return unknown;
}

std::optional<UnknownName> StoryNames::check(const Event& event) {
  if (auto unknown = check_who(event)) return unknown;
  switch (event.verb) {
    case Verb::kSay:
      return check_command(event.with);
    case Verb::kSwap:
      if (auto unknown = require("with", "people", event.with)) return unknown;
      [[fallthrough]];
    case Verb::kOverride:
      return require("what", "schedules", event.what);
    case Verb::kGoAway:
      return event.with.empty() ? std::nullopt : require("with", "people", event.with);
    case Verb::kPage:
      for (const char* section : {"policies", "schedules", "teams"}) {
        if (has(section, event.what)) return std::nullopt;
      }
      return require("what", "services", event.what);
    case Verb::kFailProvider:
    case Verb::kRefuseAddress:
      return check_provider_name(event.what);
    case Verb::kRename:
      return check_rename(event);
    case Verb::kApply:
      learn(event.value);
      return std::nullopt;
    default:
      return std::nullopt;
  }
}

std::optional<UnknownName> StoryNames::check(const Sender& sender) const {
  if (!sender.key.empty() && !keys_.contains(sender.key))
    return UnknownName{"key", "no service has it under keys"};
  return sender.service.empty() ? std::nullopt : require("service", "services", sender.service);
}

}  // namespace simulation::long_run
