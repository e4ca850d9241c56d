// Handles buttons, modals and shortcuts.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "slack/domain/incident/change/press.h"
#include "slack/workspace/chat/front/session.h"

namespace slack::chat {

inline constexpr std::string_view kAddTaskShortcut = "incident.add_task";
inline constexpr std::string_view kTimelineShortcut = "incident.add_to_timeline";
inline constexpr std::string_view kDeclareShortcut = "incident.declare";

struct Interaction {
  // Names the channel whose incident it concerns. That is empty for App Home and global shortcuts.
  SlashCommand sender;
  std::optional<Press> press{};  // Set for a button.
  // Of the incident that drew the button or the modal. Zero for a declaration or a shortcut.
  std::uint32_t number = 0;
};

// Returns nothing for a button or a modal that is not this feature's.
[[nodiscard]] std::optional<Interaction> read_interaction(const Request& request);

// Answers an interaction whose incident has not reached this peer.
[[nodiscard]] Outcome wait_for_incident(const Request& request);

[[nodiscard]] Outcome handle_press(Session& session, const ButtonPress& button, const Press& press);
[[nodiscard]] Outcome handle_submission(Session& session, const ViewSubmission& submission);
[[nodiscard]] Outcome handle_shortcut(Session& session, const Shortcut& shortcut);

}  // namespace slack::chat
