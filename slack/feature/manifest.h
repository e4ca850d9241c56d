// A feature's description of itself. The replica reads it once, at startup.
#pragma once

#include <cstdint>
#include <limits>
#include <set>
#include <string_view>
#include <vector>

#include "slack/feature/route.h"
#include "slack/hooks/hooks.h"

namespace slack {

struct CounterInfo {
  std::string_view name;  // Exported as muster_<name>_total.
  std::string_view help;
};

struct CommandInfo {
  std::string_view name;  // Such as "/poll". "" takes unclaimed commands.
  std::string_view description{};
  std::string_view usage_hint{};
};

struct ShortcutInfo {
  std::string_view callback_id;  // Must start with one of the feature's action prefixes.
  std::string_view name;
  std::string_view description;
  bool on_message = true;  // Otherwise it is a global shortcut.
};

// OAuth scopes.
struct Scopes {
  std::set<std::string_view> bot;
  std::set<std::string_view> user;
};

// All views must refer to static strings.
struct Manifest {
  std::string_view name;  // Announced to peers and stored with the log cursor. Never rename it.
  std::uint16_t version = 1;

  // Requests to route to Feature::handle(). No two features may list the same entry.
  std::vector<CommandInfo> commands{};
  // Prefixes of a button's action_id or a modal's callback_id. The longest match wins.
  std::vector<std::string_view> action_prefixes{};
  std::vector<ShortcutInfo> shortcuts{};
  // Subscriptions, such as "user_change". "message.channels" routes all events of type "message".
  std::vector<std::string_view> events{};
  std::vector<Route> routes{};  // For Feature::serve().

  // Prefixes of the document and record keys to report to Feature::changed().
  std::vector<std::string_view> key_prefixes{};
  // How many of the newest log rows to report if the store has no cursor for this feature.
  std::uint64_t initial_rows = std::numeric_limits<std::uint64_t>::max();

  std::vector<std::string_view> bot_scopes{};
  std::vector<std::string_view> user_scopes{};
  std::vector<CounterInfo> counters{};

  // Unset for a feature that has no background work and no versions to tell apart.
  bool is_announced = true;
  // If set, a peer that cannot call Slack neither runs nor announces the feature. Such a
  // feature cannot take requests, because every peer must be able to serve those.
  bool needs_bot_token = false;
  // If set, releases that announce no features run this one too and may own its work.
  bool predates_announcements = false;
  // If set, a peer without OAuth settings runs the feature but does not announce it, so that peers
  // with those settings never leave work to it.
  bool prefers_oauth = false;

  Hooks hooks{};
};

}  // namespace slack
