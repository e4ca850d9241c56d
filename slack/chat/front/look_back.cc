#include "slack/chat/front/look_back.h"

#include "slack/incident/fold/rewind.h"
#include "slack/incident/model/audience.h"
#include "slack/incident/respond.h"
#include "slack/incident/view/past_board.h"
#include "slack/incident/view/phrases.h"
#include "slack/incident/view/stats_report.h"

namespace slack::chat {
namespace {

using OffsetAt = std::function<std::chrono::seconds(crdt::WallTime)>;

// Leaves time within Pending::kWaitMax to add up the incidents.
constexpr std::chrono::milliseconds kStatsPatience{400};

// Without a day, the time is its latest occurrence up to `latest`.
crdt::WallTime resolve_moment(const ShowPast& show, crdt::WallTime now, crdt::WallTime latest,
                              const OffsetAt& offset_at) {
  using std::chrono::days;
  if (show.ago) return now - *show.ago;
  const auto day_of = [&](crdt::WallTime time) {
    return std::chrono::floor<days>(time.time_since_epoch() + offset_at(time));
  };
  const auto on = [&](days day) {
    const crdt::WallTime local(day + *show.clock);
    return local - offset_at(local - offset_at(local));
  };
  if (show.date) return on(show.date->time_since_epoch());
  if (show.days_back) return on(day_of(now) - days(*show.days_back));
  const crdt::WallTime same_day = on(day_of(latest));
  return std::chrono::floor<std::chrono::minutes>(same_day) <= latest
             ? same_day
             : on(day_of(latest) - days(1));
}

}  // namespace

Outcome show_past(Session& session, const ShowPast& show) {
  FeatureContext& context = session.context();
  OffsetAt offset_at = [](crdt::WallTime) { return std::chrono::seconds(0); };
  MessageBuilder out;
  if (show.clock && !show.utc) {
    const auto lookup = session.look_up_sender();
    if (!lookup) return defer_reply();
    const std::string& zone = lookup->person.time_zone;
    const auto offset = lookup->membership ? std::optional(lookup->membership->utc_offset)
                                           : context.utc_offset(zone, context.slack_time());
    if (offset) {
      offset_at = [&context, zone, offset](crdt::WallTime time) {
        return context.utc_offset(zone, time).value_or(*offset);
      };
    } else {
      out.footer("Slack did not tell me your time zone, so I read the time as UTC.");
    }
  }
  const auto history = session.situation().history({});
  if (!history) {
    return reply_with("This peer is repairing its copy of the timeline. Please try again soon.");
  }
  // In a channel that has been quiet for a day, the user means a time during the incident.
  const crdt::WallTime now = session.sender().signed_at;
  const crdt::WallTime last = history->empty() ? now : effective_time(history->back());
  const crdt::WallTime time =
      resolve_moment(show, now, now - last < std::chrono::days(1) ? now : last, offset_at);
  if (std::chrono::floor<std::chrono::minutes>(time) > now) {
    return reply_with(local_time(time) + " is in the future.");
  }
  if (const crdt::WallTime start = history_start(context, session.situation().id, *history);
      time < start) {
    return reply_with("I can show this board only as far back as " + local_time(start) + '.');
  }
  write_past_board(out, session.document(), *history, std::min(time, now), session.situation());
  return {.reply = out.finish(), .verb = "at"};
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
  MessageBuilder out;
  write_stats(out, answer.result->stats, show, session.situation().settings);
  if (answer.result->partial) {
    out.footer("⚠️ These figures are partial, because I am still reading the history.");
  } else if (session.situation().split) {
    out.footer("⚠️ Some peers are out of reach, so changes made there are not counted yet.");
  }
  return {.reply = out.finish(), .verb = "stats"};
}

}  // namespace slack::chat
