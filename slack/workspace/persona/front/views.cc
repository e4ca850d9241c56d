#include "slack/workspace/persona/front/views.h"

#include <algorithm>

#include "slack/workspace/outbound/block_kit.h"
#include "slack/workspace/persona/input/emoji.h"

namespace slack::persona {
namespace {

using nlohmann::json;

constexpr std::size_t kPairsPerMessage = 12;  // With the longest texts, within kMessageCharsMax.
constexpr std::size_t kPairsPerModal = 50;    // A modal has at most 100 blocks.

std::string_view state_text(const Overview& overview) {
  if (overview.user.mode == Mode::kDisconnecting)
    return "Muster is restoring your profile and deleting your data.";
  if (!overview.connected) {
    return overview.consent_link.empty()
               ? kNeedsOAuthText
               : "Pending: connect your profile so that Muster can change your name and picture.";
  }
  if (overview.user.mode == Mode::kPaused)
    return "Paused: your profile shows your own name and photo.";
  return "Active: your name and picture follow your status emoji.";
}

json pair_row(const User& user, const std::string& emoji) {
  const Pair& pair = user.pairs.at(emoji);
  std::string picture = pair.picture.hash.empty() ? "Your own photo" : "Saved picture";
  if (pair.incoming) {
    const std::string& error = pair.incoming->error;
    picture =
        error.empty() ? "Fetching the new picture" : "The new picture cannot be used: " + error;
  }
  if (!user.emoji_warning(emoji).empty()) picture += "\n:warning: This emoji does not exist";
  return kit::section((emoji == kDefaultPair ? "Default:" : emoji) + "  " +
                          (pair.name.empty() ? "(your own name)" : pair.name) + '\n' + picture,
                      action_button("Edit", "edit", emoji));
}

// Returns the state and up to `count` pairs. Adds the buttons that belong below them to `buttons`.
json list_blocks(const Overview& overview, const std::string& first, std::size_t count,
                 json& buttons) {
  const auto& pairs = overview.user.pairs;
  json blocks = json::array({kit::section(state_text(overview))});
  for (const Problem& problem : overview.problems)
    blocks.push_back(kit::section(":warning: " + problem.text));
  blocks.push_back({{"type", "divider"}});
  if (pairs.empty()) {
    blocks.push_back(kit::section(
        "You have no pairs yet. A pair is a name and a picture for one status emoji."));
  }
  auto next = pairs.lower_bound(first);
  for (; next != pairs.end() && count > 0; ++next, --count)
    blocks.push_back(pair_row(overview.user, next->first));
  const bool needs_consent =
      !overview.connected || std::ranges::any_of(overview.problems, &Problem::needs_consent);
  if (needs_consent && !overview.consent_link.empty()) {
    buttons.push_back(kit::link_button("Connect my profile", overview.consent_link));
  }
  buttons.push_back(action_button("Add a pair", "add"));
  if (next != pairs.end()) buttons.push_back(action_button("More pairs", "more", next->first));
  return blocks;
}

}  // namespace

json action_button(std::string_view label, std::string_view verb, std::string_view argument) {
  std::string id = std::string(kActionPrefix).append(verb);
  if (!argument.empty()) id.append(" ").append(argument);
  return kit::button(label, id);
}

json list_message(const Overview& overview) {
  json buttons;
  json blocks = list_blocks(overview, "", kPairsPerMessage, buttons);
  buttons.push_back(action_button("Manage", "list"));
  if (state_text(overview) != kNeedsOAuthText) blocks.push_back(kit::actions(buttons));
  return {{"response_type", "ephemeral"}, {"text", state_text(overview)}, {"blocks", blocks}};
}

json list_modal(const Overview& overview, const std::string& first, std::string_view note) {
  json buttons;
  json blocks = list_blocks(overview, first, kPairsPerModal, buttons);
  if (!note.empty()) blocks.insert(blocks.begin(), kit::section(note));
  if (!first.empty()) buttons.push_back(action_button("First page", "list"));
  const Mode mode = overview.user.mode;
  if (mode == Mode::kActive) buttons.push_back(action_button("Pause", "pause"));
  if (mode == Mode::kPaused) buttons.push_back(action_button("Resume", "resume"));
  if (mode != Mode::kDisconnecting && (mode != Mode::kAbsent || overview.connected)) {
    buttons.push_back(kit::confirmed(
        action_button("Disconnect", "disconnect"),
        "Muster will restore your own name and photo, and delete your pairs, pictures and token."));
  }
  blocks.push_back(kit::actions(buttons));
  return kit::modal("Your personas", blocks);
}

}  // namespace slack::persona
