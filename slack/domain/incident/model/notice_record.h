// What the cluster has told Slack about an incident, apart from its board. It is stored in the
// document "notice/<incident>", which holds ids but no text from users:
//
//   intent/<id>              a Delivery whose result is unknown
//   sent/<id>                a Delivery that is complete
//   summary/<channel>/<ts>   a summary in an announcements channel: the hash of what it shows
//   private                  present if Slack said that the incident's channel is private
//   public                   present if Slack said that it is public. The path above overrides it.
//   looked_up                rewritten when a change has made Muster ask Slack about the channel
//   member/<user>            present if the user is in the channel, which is not known to be public
//   members                  present once Slack has listed all members
//   recheck                  present while Slack has to be asked for the members
//   workspace                the Tenant that the default workspace turned out to be
//   absent                   the app cannot join the channel: the user to tell
//   topic                    present until the new channel's topic has been set
//   invited/<user>           an Invitation: the result of inviting the user
//   refused                  Slack's error, if it would not create the incident's channel
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "crdt/document/edit.h"
#include "slack/domain/incident/model/field.h"

namespace slack::incident {

inline constexpr std::string_view kPrivatePath = "private";
inline constexpr std::string_view kPublicPath = "public";
inline constexpr std::string_view kLookedUpPath = "looked_up";
inline constexpr std::string_view kMemberPath = "member";
inline constexpr std::string_view kMembersListedPath = "members";
inline constexpr std::string_view kRecheckPath = "recheck";
inline constexpr std::string_view kWorkspacePath = "workspace";
inline constexpr std::string_view kAbsentPath = "absent";
inline constexpr std::string_view kRefusedPath = "refused";
inline constexpr std::string_view kTopicWantedPath = "topic";

// Slack is asked about the channel again when the incident changes this long after `looked_up`. An
// event normally reports that a channel has become private, but events can be lost.
inline constexpr std::chrono::minutes kChannelFactsLast{1};

[[nodiscard]] inline std::string member_path(std::string_view user) {
  return std::string(kMemberPath).append("/").append(user);
}

using NoticeId = std::uint64_t;

// One message.
struct Delivery {
  std::string to;  // A channel or a user.
  crdt::WallTime time;
  std::string notices{};  // The notices that it covers, eight bytes each. Empty for a summary.
  std::string thread{};

  static auto fields(auto& self) { return std::tie(self.to, self.time, self.notices, self.thread); }

  [[nodiscard]] std::vector<NoticeId> notice_ids() const;
};

struct PostedSummary {
  std::string ts;
  std::string channel;
  std::string hash;  // Empty if it is unknown what the message shows.

  auto operator<=>(const PostedSummary&) const = default;
};

struct NoticeRecord {
  std::map<std::string, Delivery> intents;  // By the id in the message's metadata.
  std::set<NoticeId> covered;               // By a complete delivery or an intent.
  std::vector<PostedSummary> summaries;     // Oldest first.
  bool is_private = false;
  crdt::WallTime looked_up;  // The epoch if Slack has not been asked.
  std::string workspace;
  std::string absent_user;
  crdt::WallTime absent_since;
  std::string refused;
};

[[nodiscard]] NoticeRecord read_notice_record(const crdt::Document& document);

void begin_delivery(crdt::Edit& edit, const std::string& id, const Delivery& delivery);
void cancel_delivery(crdt::Edit& edit, const std::string& id);
// `ts` is the posted message, or empty if there is none.
void complete_delivery(crdt::Edit& edit, const std::string& id, const Delivery& delivery,
                       const std::string& ts);
// Removes the complete deliveries from before `before` that cover no notice in `needed`.
void prune_deliveries(crdt::Edit& edit, crdt::WallTime before, const std::set<NoticeId>& needed);

[[nodiscard]] std::string summary_path(const PostedSummary& summary);

}  // namespace slack::incident
