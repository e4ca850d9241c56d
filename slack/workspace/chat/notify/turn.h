// One examination of an incident by the notice feature.
//
// Each kind of notice compares the incident with its notice record and proposes the Web API calls
// that are still needed. Every peer does this, so any of them can take over. Only the owner makes a
// call.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "crdt/base/deadline.h"
#include "slack/domain/incident/model/events.h"
#include "slack/domain/incident/model/notice_record.h"
#include "slack/domain/incident/notices/notices.h"
#include "slack/domain/incident/render/reply.h"
#include "slack/workspace/chat/notify/channel_facts.h"
#include "slack/workspace/chat/notify/shared.h"

namespace slack::chat {

// Slack is assumed to execute a call within this time, or never.
inline constexpr std::chrono::seconds kCallLifetime{30};

// An activity that somebody has yet to be told about.
struct PendingActivity {
  crdt::RequestId request;
  crdt::WallTime time;
  CausalOrder order;
  std::set<std::string> audiences;  // See audiences_of().
  std::uint64_t row = 0;            // The log row that brought it.
  crdt::Instant ready_at;
  bool has_all_threads = false;  // `audiences` has those in the channels of playbooks.
};

// What a peer remembers about an incident between turns. It can be lost at any time.
struct Memory {
  std::map<crdt::Bytes, PendingActivity> activities;  // By record key.
  std::map<std::string, crdt::Instant> intents_since;
  std::map<std::string, std::string> cursors;          // Of paged calls, by step name.
  std::map<std::string, std::string> direct_channels;  // By user.
  crdt::Instant reminders_checked_until = crdt::Instant::min();
  // By channel: the summary's stored value in the last turn, and since when it has had that.
  std::map<std::string, std::pair<std::string, crdt::Instant>> summary_states;
  std::string channel_to_join;
  std::set<std::string> joins_tried;  // Channels.
  std::optional<MemberListing> member_listing;
  crdt::Instant refused_until = crdt::Instant::min();  // The next attempt to create the channel.
  std::string creator_workspace;
  bool creator_checked = false;
  bool name_taken = false;
  bool needs_ascii_name = false;
  bool may_have_merge_report = false;            // See incident::may_follow_partition().
  std::optional<crdt::Instant> merge_report_at;  // Set while the report has news.
};

struct Call {
  std::string arguments;
  OnCallResult on_result;  // May use only a Handle.
};

struct Step {
  std::string name;  // Failures of steps with one name delay each other.
  CallTarget target;
  // Runs during the turn, right before the call. May write, which invalidates Turn::document.
  std::function<std::optional<Call>()> prepare;
};

// The part of a turn that stays valid until a call has completed.
struct Handle {
  FeatureContext& context;
  Shared& shared;
  Memory& memory;
  ChannelId id;

  bool update_record(const std::function<void(crdt::Edit&)>& write) const {
    return context.update(id.notice_key(), context.slack_time(), write);
  }
};

struct Turn {
  Handle handle;
  const crdt::Document& document;
  const Incident& incident;
  const crdt::Document& notices;
  const NoticeRecord& record;  // Read from `notices`.
  const Settings& settings;
  crdt::WallTime now;
  std::vector<Step> steps{};
  std::optional<crdt::Instant> review_at{};
  bool postponed = false;  // A call is needed, even if none could be proposed.

  // Where the incident's calls go. Until it has a channel, only the installation is usable.
  [[nodiscard]] const ChannelId& address() const {
    return incident.channel ? *incident.channel : handle.id;
  }
  [[nodiscard]] IncidentView view() const {
    return {handle.context, handle.id, document, incident, settings, Carrier::kSlack};
  }
  [[nodiscard]] crdt::Instant steady() const { return handle.context.now().steady; }

  // Returns whether `time` has come. If not, asks for another turn then.
  bool reached(crdt::Instant time) {
    if (time > steady()) keep_earliest(review_at, time);
    return time <= steady();
  }
  bool reached(crdt::WallTime time) { return reached(steady() + (time - now)); }

  // Proposes a call that needs no preparation.
  void propose(std::string name, std::string_view method, Call call) {
    steps.push_back({std::move(name), {address().installation, method}, [call = std::move(call)] {
                       return std::optional(call);
                     }});
  }
};

// Something to tell a channel or a user once.
struct ChatNotice {
  NoticeId id = 0;
  std::string to;  // A user, another channel, or "" for the incident's channel.
  crdt::WallTime time;
  bool reminder = false;
  std::function<bool(ReplyBuilder&)> write{};  // Returns false if the message is full.
  std::string thread{};
  bool is_broadcast = false;  // It is shown in the channel as well as in the thread.
  bool is_merge_report = false;
};

// Proposes to ask Slack about the incident's channel, unless that has been proposed.
void propose_channel_lookup(Turn& turn);

// Returns whether the incident's channel is public. If Slack has to be asked first, proposes that
// and returns nothing.
[[nodiscard]] std::optional<bool> is_public(Turn& turn);

// Like is_public(), but a guest must also be known to be in the channel.
[[nodiscard]] std::optional<bool> is_public_to(Turn& turn, const std::string& user);

}  // namespace slack::chat
