#include "slack/workspace/chat/notify/review_reminders.h"

#include <algorithm>

#include "crdt/document/path.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/model/postmortem_parts.h"
#include "slack/domain/incident/model/reminders.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/render/postmortem.h"
#include "slack/domain/incident/render/task_lines.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/people/people.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"
#include "slack/workspace/chat/notify/courier.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/view/message.h"

namespace slack::chat {
namespace {

constexpr int kReviewedIncidentsPerStep = 8;
constexpr std::size_t kDigestLinesMax = 10;      // Of each kind.
constexpr std::chrono::seconds kDigestPause{2};  // Leaves most of the rate limit to incidents.

std::string reminded_key(const std::string& user) { return documents::kReminded.key(user); }

std::string weekly_reminder_path(const std::string& installation) { return "week/" + installation; }

// Whoever holds a task or the lead may be unable to read the channel. As in the DM that appointed
// them, only the channel is named then.
bool can_read_channel(FeatureContext& context, const crdt::Document& document,
                      const Incident& incident, const crdt::Document& notices,
                      const std::string& user) {
  if (members_of(document, notices).contains(user)) return true;
  const auto person =
      users::find_person(context, user, incident.channel.value_or(ChannelId()).installation);
  return privacy_of(document, incident, notices) == Privacy::kPublic && person &&
         person->account_status == users::AccountStatus::kMember && person->is_at_home();
}

std::string reviewed_incident_phrase(const Incident& incident, bool readable) {
  if (readable && !incident.title.value().empty()) return in_quotes(incident.title.value(), 60);
  if (incident.direct || !incident.channel) return "an incident";
  return "an incident in " + channel_mention(incident.channel->channel);
}

std::string follow_up_line(const Task& task, const Incident& incident, bool readable,
                           crdt::WallTime now) {
  return "• " + (readable ? excerpt(task.markup()) : "Task #" + task.label()) + " · from " +
         reviewed_incident_phrase(incident, readable) + due_suffix(task, now);
}

}  // namespace

std::optional<crdt::Instant> ReviewReminders::tick() {
  const crdt::Instant now = context_.now().steady;
  if (now < next_step_) return next_step_;
  if (!round_) {
    const auto settings = reviews_of(context_);
    if (!settings) return next_step_ = now + kEvery;
    round_.emplace(Round{*settings, users::LocalClocks(context_)});
  }
  if (!round_->complete) {
    read_some(*round_);
    return next_step_ = now + work::kSlicePause;
  }
  if (round_->digests.empty()) {
    round_.reset();
    return next_step_ = now + kEvery;
  }
  const auto first = round_->digests.extract(round_->digests.begin());
  send(first.key(), first.mapped());
  return next_step_ = now + kDigestPause;
}

void ReviewReminders::read_some(Round& round) {
  const auto& entries = shared_.directory.entries();
  for (int i = 0; i < kReviewedIncidentsPerStep; ++i) {
    const auto next = round.last ? entries.upper_bound(*round.last) : entries.begin();
    round.complete = next == entries.end();
    if (round.complete) return;
    const ChannelId& id = round.last.emplace(next->first);
    if (!next->second.open) read(round, id);
  }
}

void ReviewReminders::read(Round& round, const ChannelId& id) {
  const auto document = context_.copy_of(id.incident_key());
  const auto notices = context_.copy_of(id.notice_key());
  if (!document || !notices) return;
  const Incident incident = read_incident(*document, id);
  const crdt::WallTime now = context_.slack_time();
  const Settings& settings = settings_of(context_);
  // An incident that is too old for a reminder leaves the directory without a change.
  shared_.directory.update(id, *document, incident, settings.statuses, now);
  if (!incident.resolved() || !incident.channel) return;
  const std::string& installation = incident.channel->installation;
  if (!context_.owns(documents::kBoard.key(installation))) return;
  const auto readable = [&](const std::string& user) {
    return can_read_channel(context_, *document, incident, *notices, user);
  };

  const std::string lead(incident.lead.value());
  const std::string path = id.key("postmortem/");
  const auto due = postmortem_due(*document, incident, settings, round.settings);
  if (due && now >= *due && now < *due + kPostmortemRemindedWithin &&
      last_reminded(round, lead, path) == crdt::WallTime{} &&
      !is_shut_out(*document, incident, *notices, lead)) {
    auto& lines = round.digests[{installation, lead}].postmortems;
    if (lines.size() < kDigestLinesMax) {
      lines[path] = "📝 You led " + reviewed_incident_phrase(incident, readable(lead)) +
                    ", and its postmortem is not ready for review. <" +
                    escape(postmortem_url(context_.settings(), id)) + "|Write it>";
    }
  }
  const TaskList list = round.settings.weekly_follow_ups ? read_tasks(*document) : TaskList();
  for (const Task& task : list.tasks) {
    if (!task.open(settings.statuses)) continue;
    for (const std::string& user : task.assignees()) {
      const auto last = last_reminded(round, user, weekly_reminder_path(installation));
      if (!last) continue;
      // Follow-ups from this week wait for the next.
      const crdt::WallTime week = users::start_of_week(round.clocks.local(user, now));
      if (round.clocks.local(user, std::max(*last, incident.phase.time())) >= week) continue;
      Digest& digest = round.digests[{installation, user}];
      if (++digest.follow_up_count <= kDigestLinesMax)
        digest.follow_ups.push_back(follow_up_line(task, incident, readable(user), now));
    }
  }
}

std::optional<crdt::WallTime> ReviewReminders::last_reminded(Round& round, const std::string& user,
                                                             const std::string& path) {
  if (!PersonId(user).is_slack_user() || !round.clocks.is_working_time(user, context_.slack_time()))
    return std::nullopt;
  const auto record = context_.copy_of(reminded_key(user));
  if (!record) return std::nullopt;
  return unpack<crdt::WallTime>(read_field(*record, path).value());
}

void ReviewReminders::send(const Account& account, const Digest& digest) {
  if (!context_.owns(documents::kBoard.key(account.installation))) return;
  ReplyBuilder out;
  std::vector<std::string> paths;
  for (const auto& [path, line] : digest.postmortems) {
    if (out.line(line)) paths.push_back(path);
  }
  if (digest.follow_up_count > 0) {
    out.line("📋 You have " + count_of(digest.follow_up_count, "open follow-up") +
             " from earlier weeks:");
    for (const std::string& line : digest.follow_ups) out.line(line);
    out.last_line('<' + escape(context_.settings().console_url) + "/ui/#/tasks|Open your tasks>");
    paths.push_back(weekly_reminder_path(account.installation));
  }
  const auto on_result = [this, user = account.user, paths](const ApiOutcome& outcome) {
    if (outcome.verdict != ApiVerdict::kDone && outcome.verdict != ApiVerdict::kRefused) return;
    if (outcome.verdict == ApiVerdict::kDone) context_.count("notices_posted");
    const crdt::WallTime now = context_.slack_time();
    context_.update(reminded_key(user), now, [&](crdt::Edit& edit) {
      crdt::for_each_below(edit.document(), "postmortem",
                           [&](const std::string& old, auto leaves, auto) {
                             if (time_of(leaves.front().timestamp) + kPostmortemDelayMax +
                                     kPostmortemRemindedWithin <
                                 now)
                               edit.remove(old);
                           });
      for (const std::string& path : paths) edit.write(path, pack(now));
    });
  };
  context_.slack().call_soon({account.installation, kPostMessage, account.user},
                             post_arguments(account.user, text_of(to_message(out.finish())),
                                            "review-" + to_string(context_.unique_id())),
                             on_result);
}

}  // namespace slack::chat
