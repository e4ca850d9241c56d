#include "slack/workspace/chat/notify/onboarding.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/incident/model/playbook_runs.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/render/moments.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/runtime/feature/packed.h"
#include "slack/workspace/chat/notify/courier.h"
#include "slack/workspace/outbound/arguments.h"

namespace slack::chat {
namespace {

struct Invitation {
  crdt::WallTime appointed_at;
  std::string error;  // Empty if the user is in the channel.

  static auto fields(auto& self) { return std::tie(self.appointed_at, self.error); }
};

bool needs_onboarding(const Turn& turn) {
  const Incident& incident = turn.incident;
  return turn.handle.id.is_placeholder() && incident.channel && incident.declared &&
         !incident.archived && !incident.merged_into;
}

bool is_outside_channel(const Turn& turn, const std::string& user) {
  return !turn.document.at(left_path(user)).empty() ||
         !turn.document.at(visitor_path(user)).empty();
}

// An invitation to a private channel that people have made would also disclose what else is in it.
bool may_invite(const Turn& turn) {
  const Incident& incident = turn.incident;
  return incident.declared && !incident.archived && has_facts(incident) &&
         (turn.handle.id.is_placeholder() ||
          privacy_of(turn.document, incident, turn.notices) == Privacy::kPublic);
}

using Appointments = std::map<std::string, const crdt::Leaf*>;

void keep_latest(Appointments& latest, std::string_view user, const crdt::Leaf* appointment) {
  if (!PersonId(user).is_slack_user() || appointment == nullptr) return;
  const crdt::Leaf*& leaf = latest[std::string(user)];
  if (leaf == nullptr || leaf->timestamp < appointment->timestamp) leaf = appointment;
}

// A page appoints a user once, with the first step that names them.
void add_paged_people(const Turn& turn, Appointments& latest) {
  for (const Page& page : read_pages(turn.document)) {
    std::set<std::string> named;
    for (std::size_t i = 0; i < page.steps.size(); ++i) {
      const auto leaves = turn.document.at(page_path(page.id, "step", std::to_string(i)));
      if (leaves.empty()) continue;
      const crdt::Leaf& step = *std::ranges::min_element(leaves, {}, &crdt::Leaf::timestamp);
      for (const std::string& user : split_names(page.steps[i].people)) {
        const crdt::Leaf* left = turn.document.winner(left_path(user));
        if (named.insert(user).second && (left == nullptr || left->timestamp < step.timestamp))
          keep_latest(latest, user, &step);
      }
    }
  }
}

// Returns each user's latest appointment.
Appointments appointments_of(const Turn& turn) {
  Appointments latest;
  const Routine routine = read_routine(turn.document);
  if (has_pages(turn.document) && turn.incident.open() && may_invite(turn))
    add_paged_people(turn, latest);
  for (const auto& [user, run] : routine.invited) {
    if (may_invite(turn)) keep_latest(latest, user, run);
  }
  if (!needs_onboarding(turn)) return latest;
  const auto add = [&](std::string_view user, const Field& field) {
    keep_latest(latest, user, field.shown);
  };
  add(turn.incident.lead.value(), turn.incident.lead);
  for (const auto& [role, user] : turn.incident.roles) {
    add(user, read_field(turn.document, FieldId{FieldKind::kRole, {}, std::string(role)}.path()));
  }
  for (const Task& task : read_tasks(turn.document).tasks) {
    if (!task.open(turn.settings.statuses)) continue;
    for (const Assignee& person : task.people) {
      if (person.assigned()) add(person.user, person.field);
    }
  }
  return latest;
}

// Slack refuses invitations until the app is in the channel, so those stay pending.
void propose_invitations(Turn& turn, const Invitees& invitees) {
  const std::string& channel = turn.address().channel;
  const auto on_result = [handle = turn.handle, channel, invitees](const ApiOutcome& outcome) {
    if (outcome.error == "not_in_channel") {
      handle.memory.channel_to_join = channel;
    } else if (is_final_answer(outcome)) {
      record_invitations(handle, invitees, outcome);
    }
  };
  std::vector<std::string> users;
  for (const auto& [user, appointed_at] : invitees) users.push_back(user);
  static_cast<void>(propose_join(turn, channel));
  turn.propose("invite " + users.front(), kInviteToChannel,
               {invitation_arguments(channel, users), on_result});
}

// Tells whoever made the appointment, or else the channel.
ChatNotice failure_notice(const Turn& turn, const std::string& user, const crdt::Leaf& appointment,
                          const Invitation& invitation) {
  const std::string& author = appointment.origin.author;
  const std::string text = "I couldn't invite " + mention(user) + " to " +
                           channel_mention(turn.address().channel) + " (`" +
                           escaped(invitation.error, 80) + "`). Please invite them yourself.";
  return {notice_id({"invitation", user, pack(invitation.appointed_at)}),
          PersonId(author).is_slack_user() ? author : "", turn.now, false,
          [text](ReplyBuilder& out) { return out.line(text); }};
}

// Someone who has left the channel stays out until their next appointment.
void plan_invitations(Turn& turn, std::vector<ChatNotice>& notices) {
  Invitees invitees;
  for (const auto& [user, appointment] : appointees_to_invite(turn)) {
    const crdt::WallTime time = time_of(appointment->timestamp);
    const crdt::Leaf* stored = turn.notices.winner("invited/" + user);
    const auto last = unpack<Invitation>(stored == nullptr ? "" : stored->value);
    const bool failed = !last.error.empty();
    if (stored == nullptr ||
        (time > last.appointed_at && (failed || is_outside_channel(turn, user)))) {
      if (invitees.size() < kInviteesPerCallMax) invitees[user] = time;
    } else if (failed && appointment->origin.author != user) {
      notices.push_back(failure_notice(turn, user, *appointment, last));
    }
  }
  if (!invitees.empty()) propose_invitations(turn, invitees);
}

void collect_withheld_invitations(Turn& turn, std::vector<ChatNotice>& notices) {
  if (turn.handle.id.is_placeholder() || !turn.record.is_private ||
      turn.notices.winner(kMembersListedPath) == nullptr) {
    return;
  }
  for (const auto& [user, run] : read_routine(turn.document).invited) {
    const crdt::WallTime time = time_of(run->timestamp);
    if (!PersonId(user).is_slack_user() || turn.notices.winner(member_path(user)) != nullptr ||
        time < turn.now - kNoticeLifetime) {
      continue;
    }
    const std::string text = "A playbook asks for " + mention(user) +
                             ", but this private channel is not mine. Please invite them yourself.";
    notices.push_back({notice_id({"withheld", user}), "", time, false,
                       [text](ReplyBuilder& out) { return out.line(text); }});
  }
}

// It is set once, because people put their own things there. Slack shows no markup in a topic.
void propose_topic(Turn& turn) {
  const std::string title = plain_text(excerpt(turn.incident.title.value(), kTitleCharsMax));
  const std::string topic =
      (title.empty() ? "An incident" : title) + " · The pinned board has the current state.";
  const auto on_result = [handle = turn.handle](const ApiOutcome& outcome) {
    if (outcome.transient() || outcome.verdict == ApiVerdict::kNoAccess) return;
    handle.update_record([](crdt::Edit& edit) { edit.remove(kTopicWantedPath); });
  };
  turn.propose("topic", kSetTopic, {topic_arguments(turn.address().channel, topic), on_result});
}

// The link leaves out the title, because guests may read it.
void collect_links(Turn& turn, std::vector<ChatNotice>& notices) {
  const Field field = read_field(turn.document, kOriginPath);
  if (field.shown == nullptr || field.time() < turn.now - kNoticeLifetime) return;
  const auto origin = unpack<Origin>(field.value());
  const auto tell = [&](const std::string& to, std::string text) -> ChatNotice& {
    return notices.emplace_back(
        ChatNotice{notice_id({"origin", to}), to, field.time(), false,
                   [text = std::move(text)](ReplyBuilder& out) { return out.line(text); }});
  };
  const std::string url = escape(permalink(kSlackUrl, origin.channel, origin.thread, {}));
  tell("", "The incident was declared in " +
               (origin.thread.empty() ? "" : '<' + url + "|a thread> in ") +
               channel_mention(origin.channel) + '.');
  if (!origin.gets_link || turn.record.is_private) return;
  tell(origin.channel, "🚨 " + mention(turn.incident.declared_by) +
                           " declared an incident. Follow it in " +
                           channel_mention(turn.address().channel) + '.')
      .thread = origin.thread;
}

}  // namespace

std::map<std::string, const crdt::Leaf*> appointees_to_invite(const Turn& turn) {
  const crdt::WallTime created_at = read_field(turn.document, kAddressPath).time();
  auto appointees = appointments_of(turn);
  std::erase_if(appointees, [&](const auto& entry) {
    const std::string& user = entry.first;
    const crdt::Leaf& appointment = *entry.second;
    const bool is_there = appointment.origin.author == user && !is_outside_channel(turn, user);
    return is_there ||
           std::max(time_of(appointment.timestamp), created_at) < turn.now - kNoticeLifetime;
  });
  return appointees;
}

// Slack lists the users whom it has refused. If the whole call fails for their sake, the others
// stay pending.
void record_invitations(const Handle& handle, const Invitees& invitees, const ApiOutcome& outcome) {
  const nlohmann::json answer = outcome.json();
  std::map<std::string, std::string> errors;
  for (const nlohmann::json& one : child(answer, "errors")) {
    const std::string user = string_at(one, "user");
    const std::string error = string_at(one, "error");
    if (invitees.contains(user))
      errors[user] = classify_error(error) == ApiVerdict::kDone ? "" : error;
  }
  if (errors.empty() || true_at(answer, "ok")) {
    for (const auto& [user, appointed_at] : invitees) errors.emplace(user, outcome.error);
  }
  handle.update_record([&](crdt::Edit& edit) {
    for (const auto& [user, error] : errors)
      edit.write("invited/" + user, pack(Invitation{invitees.at(user), error.substr(0, 80)}));
    // They may have joined a private channel.
    if (!edit.document().at(kPrivatePath).empty()) edit.write(kRecheckPath, "");
  });
}

void plan_onboarding(Turn& turn, std::vector<ChatNotice>& notices) {
  plan_invitations(turn, notices);
  collect_withheld_invitations(turn, notices);
  if (!needs_onboarding(turn)) return;
  collect_links(turn, notices);
  if (turn.notices.winner(kTopicWantedPath) != nullptr) propose_topic(turn);
}

}  // namespace slack::chat
