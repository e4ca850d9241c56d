#include "slack/workspace/chat/notify/channel_facts.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

#include "crdt/base/injected_bugs.h"
#include "crdt/document/path.h"
#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/notice_record.h"
#include "slack/workspace/outbound/arguments.h"

namespace slack::chat {
namespace {

// Removes the path unless it has been written since the document was at `start`. Returns whether
// the path is absent afterwards.
bool remove_if_older(crdt::Edit& edit, std::string_view path, const crdt::VersionVector& start) {
  const auto is_older = [&](const crdt::Leaf& leaf) {
    return leaf.dot.counter <= start.of(leaf.dot.replica);
  };
  const bool older = std::ranges::all_of(edit.document().at(path), is_older);
  if (older) set_presence(edit, path, false);
  return older;
}

}  // namespace

crdt::VersionVector context_of(FeatureContext& context, const std::string& key) {
  const auto document = context.document(key);
  return document ? (*document)->version() : crdt::VersionVector();
}

void set_presence(crdt::Edit& edit, std::string_view path, bool present) {
  if (present == edit.document().at(path).empty())
    present ? edit.write(path, "") : edit.remove(path);
}

void forget_members(crdt::Edit& notices) {
  set_presence(notices, kMembersListedPath, false);
  crdt::for_each_below(notices.document(), kMemberPath,
                       [&](const std::string& path, auto, auto) { notices.remove(path); });
}

void record_public(FeatureContext& context, const ChannelId& id, const crdt::VersionVector& start) {
  context.update(id.notice_key(), context.slack_time(), [&](crdt::Edit& edit) {
    if (edit.document().at(kPrivatePath).empty()) return;
    if (remove_if_older(edit, kPrivatePath, start)) forget_members(edit);
  });
}

void record_channel_info(FeatureContext& context, const ChannelId& id,
                         const nlohmann::json& channel, LookupCause cause) {
  constexpr std::size_t kChannelNameBytesMax = 320;  // Slack allows 80 characters.
  const bool is_private = true_at(channel, "is_private") || true_at(channel, "is_mpim");
  const bool is_public = child(channel, "is_private") == false && !is_private;
  context.update(id.notice_key(), context.slack_time(), [&](crdt::Edit& edit) {
    if (cause == LookupCause::kChange) edit.write(kLookedUpPath, "");
    // The app cannot see the channel, so nothing would keep the list current.
    if (!channel.is_object()) forget_members(edit);
    // Most likely, the channel has been deleted. What the incident holds was public before.
    if (!channel.is_object() && cause == LookupCause::kSweepOfClosed) return;
    set_presence(edit, kPublicPath, is_public);
    if (!is_private) return;
    set_presence(edit, kPrivatePath, true);
    if (cause == LookupCause::kChange) set_presence(edit, kRecheckPath, true);
  });
  const std::string name = string_at(channel, "name").substr(0, kChannelNameBytesMax);
  if (name.empty()) return;
  context.update(id.incident_key(), context.slack_time(), [&](crdt::Edit& edit) {
    // The incident may have been purged during the call.
    if (!read_incident(edit.document(), id).declared) return;
    if (read_field(edit.document(), kChannelNamePath).value() != name) {
      edit.write(kChannelNamePath, name);
    }
  });
}

void record_channel_lookup(FeatureContext& context, const ChannelId& id, const ApiOutcome& outcome,
                           LookupCause cause) {
  const bool hidden = outcome.error == "channel_not_found" || outcome.scope.contains("groups:");
  if (outcome.verdict == ApiVerdict::kDone || hidden) {
    record_channel_info(context, id, child(outcome.json(), "channel"), cause);
  } else if (is_final_answer(outcome) && cause == LookupCause::kChange) {
    context.update(id.notice_key(), context.slack_time(),
                   [](crdt::Edit& edit) { edit.write(kLookedUpPath, ""); });
  }
}

bool record_membership(FeatureContext& context, const ChannelId& id, const std::string& user,
                       bool is_member) {
  const crdt::WallTime now = context.slack_time();
  const auto note_leaving = [&](crdt::Edit& edit) {
    is_member ? set_presence(edit, left_path(user), false) : edit.write(left_path(user), "");
  };
  const auto list_member = [&](crdt::Edit& edit) {
    const bool is_private = edit.document().winner(kPrivatePath) != nullptr;
    if (is_private) edit.write(kRecheckPath, "");
    if (!is_member) return set_presence(edit, member_path(user), false);
    if (is_private) edit.write(member_path(user), "");
  };
  return context.update(id.incident_key(), now, note_leaving) &&
         context.update(id.notice_key(), now, list_member);
}

MemberListing::MemberListing(FeatureContext& context, ChannelId id, std::string channel)
    : id_(std::move(id)),
      channel_(std::move(channel)),
      incident_at_start_(context_of(context, id_.incident_key())),
      notices_at_start_(context_of(context, id_.notice_key())) {}

std::string MemberListing::arguments() const { return member_arguments(channel_, cursor_); }

bool MemberListing::take(FeatureContext& context, const ApiOutcome& outcome) {
  if (!is_final_answer(outcome)) return false;
  const nlohmann::json page = outcome.json();
  for (const nlohmann::json& member : child(page, "members")) {
    const std::string user = member.is_string() ? member.get<std::string>() : "";
    if (is_slack_id(user) && members_.size() < kMembersMax) members_.insert(user);
  }
  cursor_ = string_at(child(page, "response_metadata"), "next_cursor");
  if (!cursor_.empty() && members_.size() < kMembersMax) return true;
  store(context, outcome.verdict == ApiVerdict::kDone);
  return false;
}

void MemberListing::store(FeatureContext& context, bool listed) const {
  std::vector<std::string> gone;
  context.update(id_.notice_key(), context.slack_time(), [&](crdt::Edit& edit) {
    remove_if_older(edit, kRecheckPath, notices_at_start_);
    const bool was_listed = edit.document().winner(kMembersListedPath) != nullptr;
    if (!listed || (was_listed && crdt::injected(crdt::Bug::kMembersNotReconciled))) return;
    set_presence(edit, kMembersListedPath, true);
    for (const std::string& user : members_) set_presence(edit, member_path(user), true);
    crdt::for_each_below(edit.document(), kMemberPath, [&](const auto& path, auto, auto user) {
      if (members_.contains(std::string(user))) return;
      if (remove_if_older(edit, path, notices_at_start_)) gone.emplace_back(user);
    });
  });
  if (!listed) return;
  context.update(id_.incident_key(), context.slack_time(), [&](crdt::Edit& edit) {
    if (edit.document().groups().empty()) return;  // It has been purged.
    for (const std::string& user : gone) set_presence(edit, left_path(user), true);
    for (const std::string& user : members_) {
      remove_if_older(edit, left_path(user), incident_at_start_);
    }
  });
}

}  // namespace slack::chat
