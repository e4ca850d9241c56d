// The requests that Slack sends, independent of the transport that delivered them.
// Reference: docs.slack.dev, "Slash commands", "Interactivity" and "Events API".
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "crdt/base/instant.h"
#include "crdt/base/request_id.h"
#include "slack/base/ids/slack_id.h"
#include "slack/workspace/inbound/signature.h"

namespace slack {

inline constexpr std::string_view kCommandsPath = "/slack/commands";
inline constexpr std::string_view kEventsPath = "/slack/events";
inline constexpr std::string_view kInteractionsPath = "/slack/interactions";
inline constexpr std::string_view kInstallPath = "/slack/install";
inline constexpr std::string_view kOAuthCallbackPath = "/slack/oauth/callback";

// What people type where nobody says otherwise; a slash command says how it is called there.
inline constexpr std::string_view kCommandName = "/ir";

// What of a slash command is used.
struct SlashCommand {
  std::string team_id;
  std::string enterprise_id;  // Empty outside Enterprise Grid.
  bool is_enterprise_install = false;
  std::string channel_id;
  std::string user_id;
  std::string user_name;
  std::string command;  // "/ir"
  std::string text;     // On the wire: mentions and entities as Slack wrote them.
  crdt::WallTime signed_at;
  crdt::RequestId id;
  std::string trigger_id{};    // Allows opening a modal for three seconds.
  std::string response_url{};  // Takes replies, even where the app is not in the channel.
  std::string channel_name{};

  [[nodiscard]] Tenant tenant() const { return {team_id, enterprise_id, is_enterprise_install}; }

  // Whose channel this is: the enterprise's where the whole of it installed the app, else the
  // team's.
  [[nodiscard]] const std::string& installation() const {
    return is_enterprise_install ? enterprise_id : team_id;
  }
};

// Where a pressed button was shown.
enum class Surface { kMessage, kEphemeral, kModal, kHome };

// A button of a message. What it does is a command like any other, its value the text.
struct ButtonPress {
  SlashCommand command;
  std::string block_id;   // What was shown beside it: slack/domain/incident/model/click.h.
  std::string action_id;  // Selects the feature that handles the press.
  std::string view_id{};  // Set if the button is in a modal. The command then has no channel.
  Surface surface = Surface::kMessage;
};

// A message that a user wrote, as events and shortcuts describe it.
struct UserMessage {
  std::string ts;
  std::string user;
  std::string text;         // In Slack's markup.
  std::string thread_ts{};  // Set if the message is in a thread.
  std::string app{};        // The name of the app that posted it. Plain text.
};

// An entry of a message's menu, or of the global menu. A global shortcut has no channel or message.
struct Shortcut {
  SlashCommand command;
  std::string callback_id;  // Selects the feature, like a button's action_id.
  UserMessage message;
};

// A submitted modal.
struct ViewSubmission {
  SlashCommand command;     // Identifies the sender. It has no channel and no text.
  std::string callback_id;  // Selects the feature, like a button's action_id.
  std::string private_metadata;
  std::string values_json;  // view.state.values
};

// Slack asks whether this URL is ours; the answer repeats the challenge.
struct UrlVerification {
  std::string challenge;
};

// Slack asks whether our certificate is good.
struct SslCheck {};

struct EventCallback {
  std::string api_app_id;
  std::string team_id;
  std::string enterprise_id;
  bool is_enterprise_install = false;
  std::string event_id;
  crdt::WallTime event_time;
  std::string event_type;  // Of the inner event, such as "user_change".
  std::string event_json;  // The inner event.
  crdt::WallTime signed_at;
  crdt::RequestId id;
  bool retry = false;         // Slack has tried to deliver it before.
  std::string bot_user_id{};  // The app's own user, if Slack names it.

  [[nodiscard]] Tenant tenant() const { return {team_id, enterprise_id, is_enterprise_install}; }
};

// More than 30,000 events an hour: Slack holds events of this team back.
struct AppRateLimited {
  std::string team_id;
  std::int64_t minute = 0;  // Since the Unix epoch.
};

struct UnknownEvent {
  std::string type;
};

struct Rejection {
  int status = 400;
  std::string reason;                   // For the log.
  std::optional<Verdict> verdict = {};  // Of the signature, where that is why.
};

using Request = std::variant<SlashCommand, ButtonPress, UrlVerification, SslCheck, EventCallback,
                             AppRateLimited, UnknownEvent, Rejection, ViewSubmission, Shortcut>;

// Returns the command that was typed or that a button, modal or shortcut stands for, or nullptr.
[[nodiscard]] const SlashCommand* command_in(const Request& request);

// REQUIRES a SlashCommand, ButtonPress, ViewSubmission, Shortcut or EventCallback.
[[nodiscard]] RequestOrigin request_origin(const Request& request);

}  // namespace slack
