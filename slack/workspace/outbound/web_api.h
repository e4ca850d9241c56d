// The arguments of Slack's Web API methods, and the meaning of their responses.
//
// A posted message carries the id of its cause in Slack's `metadata`, so that it can be found if
// the response is lost. Only the verdict kUnknown leaves open whether Slack has executed a call.
// Reference: docs.slack.dev/reference/methods. See rate_budget.h for the rate limits.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"

namespace slack {

inline constexpr std::string_view kPostMessage = "chat.postMessage";
inline constexpr std::string_view kPostEphemeral = "chat.postEphemeral";
inline constexpr std::string_view kUpdateMessage = "chat.update";
inline constexpr std::string_view kDeleteMessage = "chat.delete";
inline constexpr std::string_view kAddPin = "pins.add";
inline constexpr std::string_view kRemovePin = "pins.remove";
inline constexpr std::string_view kReadHistory = "conversations.history";
inline constexpr std::string_view kReadThread = "conversations.replies";
inline constexpr std::string_view kSetTopic = "conversations.setTopic";
inline constexpr std::string_view kTestApi = "api.test";
inline constexpr std::string_view kTestAuth = "auth.test";
inline constexpr std::string_view kOAuthAccess = "oauth.v2.access";
inline constexpr std::string_view kUserInfo = "users.info";
inline constexpr std::string_view kListUsers = "users.list";
inline constexpr std::string_view kGetProfile = "users.profile.get";
inline constexpr std::string_view kSetProfile = "users.profile.set";
inline constexpr std::string_view kSetPhoto = "users.setPhoto";
inline constexpr std::string_view kDeletePhoto = "users.deletePhoto";
inline constexpr std::string_view kOpenView = "views.open";
inline constexpr std::string_view kUpdateView = "views.update";
inline constexpr std::string_view kPublishView = "views.publish";
inline constexpr std::string_view kChannelInfo = "conversations.info";
inline constexpr std::string_view kChannelMembers = "conversations.members";
inline constexpr std::string_view kCreateChannel = "conversations.create";
inline constexpr std::string_view kArchiveChannel = "conversations.archive";
inline constexpr std::string_view kJoinChannel = "conversations.join";
inline constexpr std::string_view kInviteToChannel = "conversations.invite";
inline constexpr std::string_view kOpenDirect = "conversations.open";
inline constexpr std::string_view kUserChannels = "users.conversations";
inline constexpr std::string_view kGetReactions = "reactions.get";
inline constexpr std::string_view kAddReaction = "reactions.add";
inline constexpr std::string_view kRemoveReaction = "reactions.remove";
inline constexpr std::string_view kListEmoji = "emoji.list";
inline constexpr std::string_view kListUserGroups = "usergroups.list";
inline constexpr std::string_view kSetGroupMembers = "usergroups.users.update";
inline constexpr std::string_view kValidateBlocks = "blocks.validate";
inline constexpr std::string_view kStartUpload = "files.getUploadURLExternal";
inline constexpr std::string_view kFinishUpload = "files.completeUploadExternal";

// These are not Web API methods. They POST, without a token, to a URL that Slack has issued: JSON
// to a response_url, and a file's bytes to an upload_url.
inline constexpr std::string_view kRespond = "response_url";
inline constexpr std::string_view kUploadBytes = "upload_url";
[[nodiscard]] constexpr bool posts_to_url(std::string_view method) {
  return method == kRespond || method == kUploadBytes;
}

// What a message says: a fallback in mrkdwn, and its blocks as a JSON array.
struct MessageText {
  std::string fallback;
  std::string blocks;

  bool operator==(const MessageText&) const = default;
};

// `effect` names why it is posted; found_in() finds it again.
[[nodiscard]] std::string post_arguments(std::string_view channel, const MessageText& text,
                                         std::string_view effect, std::string_view thread = {},
                                         bool is_broadcast = false);
// `reply`: JSON as it answers a slash command.
[[nodiscard]] std::string ephemeral_arguments(std::string_view channel, std::string_view user,
                                              std::string_view reply, std::string_view thread = {});
// Sends such a reply to a user as a DM, without its buttons.
[[nodiscard]] std::string direct_arguments(std::string_view user, std::string_view reply);
// The body for a response_url. With `replace`, it replaces the message whose button was pressed.
[[nodiscard]] std::string response_arguments(std::string_view reply, bool replace);
[[nodiscard]] std::string update_arguments(std::string_view channel, std::string_view ts,
                                           const MessageText& text);
[[nodiscard]] std::string delete_arguments(std::string_view channel, std::string_view ts);
[[nodiscard]] std::string pin_arguments(std::string_view channel, std::string_view ts);

// The messages since then, newest first, a page at a time: `cursor` is empty for the first.
// With `thread`, these are the arguments of kReadThread, which lists the oldest first.
[[nodiscard]] std::string history_arguments(std::string_view channel, crdt::WallTime oldest,
                                            std::string_view cursor, std::string_view thread = {});

enum class ApiVerdict {
  kDone,          // The call succeeded, or its result was already in place.
  kUnknown,       // No response, or a server error. Slack may have executed the call.
  kUnsent,        // The call did not reach Slack.
  kRateLimited,   // Not executed. Retry after the stated delay.
  kNoMessage,     // The message does not exist.
  kImmutable,     // The message exists, but the app can no longer edit or delete it.
  kNoAccess,      // The token is invalid. Every call with it will fail.
  kMissingScope,  // The token lacks a scope that this call needs.
  kRefused,       // Any other error. It affects only this call, which may succeed later.
};

struct ApiOutcome {
  ApiVerdict verdict = ApiVerdict::kUnknown;
  std::string error;    // Slack's error code, such as "not_in_channel". Empty for kDone.
  std::string body;     // The response body, if Slack has answered with JSON.
  std::string scope{};  // For kMissingScope: the scope that Slack asks for, if it names one.
  std::optional<crdt::WallTime> date{};  // Slack's time of the response, in whole seconds.
  std::string detail{};          // What Slack adds to `error`, such as the invalid field. Bounded.
  std::string granted_scopes{};  // The value of kScopesHeader, if Slack has sent it.

  // Returns the parsed body, or a null value.
  [[nodiscard]] nlohmann::json json() const;
  // Whether the call failed for a reason that has nothing to do with its token or arguments.
  [[nodiscard]] bool transient() const {
    return verdict == ApiVerdict::kUnknown || verdict == ApiVerdict::kUnsent ||
           verdict == ApiVerdict::kRateLimited;
  }
};

[[nodiscard]] ApiVerdict classify_error(std::string_view error);
// Whether an ApiOutcome's error says that Slack failed or was out of reach.
[[nodiscard]] inline bool means_outage(std::string_view error) {
  return error == "no answer" || error == "not sent" || error.starts_with("HTTP ") ||
         classify_error(error) == ApiVerdict::kUnknown;
}
// chat.update has another code for an archived channel than the other methods.
[[nodiscard]] inline bool means_archived(std::string_view error) {
  return error == "is_archived" || error == "is_inactive";
}

// `status` is HTTP's; 0 where no answer came.
[[nodiscard]] ApiOutcome read_answer(int status, std::string_view body);

// Like read_answer(), for a call that posts_to_url(). Slack answers those in plain text.
[[nodiscard]] ApiOutcome read_url_answer(int status);

// The "ts" of the message that was posted; empty where that is none.
[[nodiscard]] std::string posted_ts(std::string_view body);

struct HistoryPage {
  struct Effect {
    std::string id;
    std::string ts;
  };
  std::vector<Effect> effects;  // Of messages that say why they were posted.
  std::string next;             // The cursor of the next page; empty at the end.
};

[[nodiscard]] HistoryPage read_history(std::string_view body);

}  // namespace slack
