#include "slack/workspace/chat/front/look_back.h"

#include "slack/base/markup/reply_phrases.h"
#include "slack/domain/incident/change/corrections.h"
#include "slack/domain/incident/fold/rewind.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/past_board.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/render/stats_report.h"
#include "slack/workspace/view/message.h"
#include "slack/workspace/view/respond.h"

namespace slack::chat {
namespace {

// Leaves time within Pending::kWaitMax to add up the incidents.
constexpr std::chrono::milliseconds kStatsPatience{400};

}  // namespace

Outcome show_past(Session& session, const ShowPast& show) {
  FeatureContext& context = session.context();
  const OffsetAt offset_at = offset_for(session.situation(), show.time);
  if (!offset_at && !show.time.zone.empty())
    return reply_with("There is no time zone " + show.time.zone + '.');
  ReplyBuilder out;
  if (show.time.needs_zone() && !offset_at) {
    out.footer("Slack did not tell me your time zone, so I read the time as UTC.");
  }
  const auto history = session.situation().history({});
  if (!history) {
    return reply_with("This peer is repairing its copy of the timeline. Please try again soon.");
  }
  // In a channel that has been quiet for a day, the user means a time during the incident.
  const crdt::WallTime now = session.sender().signed_at;
  const crdt::WallTime last = history->empty() ? now : effective_time(history->back());
  const crdt::WallTime time =
      resolve_time(show.time, now, now - last < std::chrono::days(1) ? now : last, offset_at);
  if (std::chrono::floor<std::chrono::minutes>(time) > now) {
    return reply_with(local_time(time) + " is in the future.");
  }
  if (const crdt::WallTime start = history_start(context, session.situation().id, *history);
      time < start) {
    return reply_with("I can show this board only as far back as " + local_time(start) + '.');
  }
  write_past_board(out, session.document(), *history, std::min(time, now), session.situation());
  return {.reply = to_message(out.finish()), .verb = "at"};
}

Outcome show_stats(Session& session, const ShowStats& show) {
  Services& services = session.services();
  const SlashCommand& sender = session.sender();
  const crdt::Instant now = session.context().now().steady;
  const auto lookup = session.look_up_sender();
  const auto& answer = services.stats.get(sender.id, now, [&](const auto& deliver) {
    const bool all = show.period.count() == 0;
    if (services.shared.stats == nullptr) return;
    services.shared.stats->ask_stats(
        {.since = all ? 0 : unix_seconds(sender.signed_at - show.period),
         .installation = sender.installation(),
         .with_default = serves_one_workspace(session.context().settings()),
         .patience = kStatsPatience,
         .user = sender.user_id,
         .with_unknown = !services.shared.calls_slack},
        deliver);
  });
  if (!lookup || answer.waiting(now)) return defer_reply();
  // The figures cover channels that a guest cannot see. Without a bot token nobody can be checked.
  if (services.shared.calls_slack && !lookup->membership) {
    return reply_with("Statistics are for full members, and I couldn't check that with Slack (`" +
                      escaped(lookup->outcome.error, 80) + "`). Please try again later.");
  }
  if (services.shared.calls_slack && lookup->membership->is_outsider(sender.tenant())) {
    return reply_with("Statistics are only for full members of this workspace.");
  }
  if (!answer.result) return {.reply = defer_reply().reply};
  ReplyBuilder out;
  write_stats(out, answer.result->stats, show, session.situation().settings);
  if (answer.result->partial) {
    out.footer("⚠️ These figures are partial, because I am still reading the history.");
  } else if (session.situation().partitioned) {
    out.footer(std::string("⚠️ ") + phrase::kPartitioned +
               ", so changes made there are not counted yet.");
  }
  return {.reply = to_message(out.finish()), .verb = "stats"};
}

}  // namespace slack::chat
