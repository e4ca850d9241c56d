#include "slack/workspace/chat/notify/review_reminders.h"

#include <algorithm>
#include <variant>

#include "crdt/document/path.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/people/people.h"
#include "slack/domain/sites/place.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"
#include "slack/workspace/chat/notify/courier.h"
#include "slack/workspace/chat/notify/wording.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/view/message.h"

namespace slack::chat {
namespace {

constexpr int kReviewedIncidentsPerStep = 8;
constexpr std::size_t kDigestLinesMax = 10;      // Of each kind.
constexpr std::chrono::seconds kDigestPause{2};  // Leaves most of the rate limit to incidents.

std::string reminded_key(const std::string& user) { return documents::kReminded.key(user); }

std::string weekly_reminder_path(const std::string& installation) { return "week/" + installation; }

bool can_read_channel(FeatureContext& context, const crdt::Document& document,
                      const Incident& incident, const crdt::Document& notices,
                      const std::string& user) {
  if (members_of(document, notices).contains(user)) return true;
  const auto person =
      users::find_person(context, user, incident.channel.value_or(ChannelId()).installation);
  return privacy_of(document, incident, notices) == Privacy::kPublic && person &&
         person->account_status == users::AccountStatus::kMember && person->is_at_home();
}

}  // namespace

std::optional<crdt::Instant> ReviewReminders::tick() {
  const crdt::Instant now = context_.now().steady;
  if (!next_step_) next_step_ = now + kFirstAfter;
  if (!shared_.directory.is_complete) return std::nullopt;
  if (now < *next_step_) return next_step_;
  if (!round_) round_ = Round{};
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
  const IncidentView view{context_, id, *document, incident, settings, Carrier::kSlack};
  for (const DueNotice& notice : review_notices_of(view)) {
    const auto* follow_up = std::get_if<FollowUpDue>(&notice.what);
    const bool is_weekly = follow_up != nullptr;
    const std::string path = is_weekly ? weekly_reminder_path(installation) : id.key("postmortem/");
    if (notice.due > now ||
        was_reminded(notice.to, path, is_weekly ? follow_up->week : crdt::WallTime::min())) {
      continue;
    }
    const bool can_read = can_read_channel(context_, *document, incident, *notices, notice.to);
    std::string line = words_of(view, notice, can_read).lines.at(0);
    Digest& digest = round.digests[{installation, notice.to}];
    if (is_weekly) {
      if (++digest.follow_up_count <= kDigestLinesMax) digest.follow_ups.push_back(std::move(line));
    } else if (digest.postmortems.size() < kDigestLinesMax) {
      digest.postmortems[path] = std::move(line);
    }
  }
}

// A corrupt record counts as a reminder.
bool ReviewReminders::was_reminded(const std::string& user, const std::string& path,
                                   crdt::WallTime since) {
  const auto record = context_.copy_of(reminded_key(user));
  if (!record) return true;
  const Field last = read_field(*record, path);
  return last.shown != nullptr && unpack<crdt::WallTime>(last.value()) >= since;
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
    out.last_line('<' + escape(sites::console_url(context_.settings())) +
                  "/ui/#/tasks|Open your tasks>");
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
