// Stores what Slack says about an incident's channel: its privacy, its name and its members. Access
// checks read only the stored facts, so they work while Slack is down.
#pragma once

#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>

#include "slack/domain/incident/model/incident.h"
#include "slack/workspace/chat/scope.h"
#include "slack/workspace/feature/slack_services.h"

namespace slack::chat {

// In the notice document: Muster has archived the channel or someone has unarchived it, so it is
// not archived again.
inline constexpr std::string_view kLeftAlonePath = "left_alone";

// Whether a failed lookup says something about the channel, and not only about the call.
[[nodiscard]] inline bool is_final_answer(const ApiOutcome& outcome) {
  return !outcome.transient() && outcome.verdict != ApiVerdict::kNoAccess;
}

// Whether the incident has a channel that Slack can be asked about.
[[nodiscard]] inline bool has_facts(const Incident& incident) {
  return incident.channel && !incident.merged_into && !incident.direct && !incident.deleted;
}

enum class LookupCause {
  kChange,         // The time of the answer is stored too.
  kSweep,          // Nothing is written unless a fact has changed.
  kSweepOfClosed,  // The same, and the incident stays public if its channel is not found.
};

// Returns the version of a document, from which to tell later what has been written since.
[[nodiscard]] crdt::VersionVector context_of(FeatureContext& context, const std::string& key);

// Writes or removes an empty leaf, unless that would change nothing.
void set_presence(crdt::Edit& edit, std::string_view path, bool present);

void forget_members(crdt::Edit& notices);

// Ends a channel's private status, unless that was stored after the notice document was at `start`.
void record_public(FeatureContext& context, const ChannelId& id, const crdt::VersionVector& start);

// Stores the privacy and the name in a "channel" object from Slack.
void record_channel_info(FeatureContext& context, const ChannelId& id,
                         const nlohmann::json& channel, LookupCause cause = LookupCause::kChange);
// Stores the result of conversations.info. A refusal that may mean that the channel is private ends
// its public status.
void record_channel_lookup(FeatureContext& context, const ChannelId& id, const ApiOutcome& outcome,
                           LookupCause cause);

// Notes that a user has joined or left the channel, and asks for the list of members again, because
// events can arrive out of order. Returns false if the store failed.
[[nodiscard]] bool record_membership(FeatureContext& context, const ChannelId& id,
                                     const std::string& user, bool is_member);

// One reading of a channel's members with conversations.members.
class MemberListing {
 public:
  static constexpr std::size_t kMembersMax = 5'000;  // Further members are not stored.

  // Events that this peer stores from now on take precedence over the list.
  MemberListing(FeatureContext& context, ChannelId id, std::string channel);

  [[nodiscard]] std::string arguments() const;
  // Takes the answer to the last arguments(), and stores the list after its last page. Returns
  // whether there is another page.
  [[nodiscard]] bool take(FeatureContext& context, const ApiOutcome& outcome);

 private:
  void store(FeatureContext& context, bool listed) const;

  ChannelId id_;
  std::string channel_;
  crdt::VersionVector incident_at_start_;
  crdt::VersionVector notices_at_start_;
  std::string cursor_;
  std::set<std::string> members_;
};

}  // namespace slack::chat
