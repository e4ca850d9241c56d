#include "slack/features/paging/front/pager_commands.h"

#include <algorithm>

#include "slack/base/markup/mrkdwn.h"
#include "slack/base/markup/reply_phrases.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/alert/access.h"
#include "slack/domain/alert/history_text.h"
#include "slack/domain/alert/model/wording.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/people/people_list.h"
#include "slack/domain/people/person_json.h"
#include "slack/domain/sites/addresses.h"
#include "slack/features/paging/front/alert_api.h"
#include "slack/features/paging/front/away_commands.h"
#include "slack/features/paging/front/command_api.h"
#include "slack/features/paging/front/maintenance_api.h"
#include "slack/runtime/feature/documents.h"

namespace slack::paging {
namespace {

constexpr std::size_t kRepliedRowsMax = 10;
constexpr std::size_t kRepliedEventsMax = 25;
constexpr std::size_t kRepliedIdChars = 12;

std::string replied_markup(std::string_view plain) { return escaped(plain, 500); }

std::string alert_state_markup(FeatureContext& context, const alerts::Assessment& assessment) {
  users::NameCache names(context);
  const auto name = [&](const std::string& id) { return replied_markup(name_or_id(id, names)); };
  const std::optional<alerts::Silence>& silence = assessment.silence;
  if (!silence) {
    const std::string paged = comma_list(people_paged(assessment), name);
    return crdt::concat(name_of(assessment.attention), paged.empty() ? "" : ", paged ", paged);
  }
  std::string reason(name_of(silence->reason));
  std::ranges::replace(reason, '_', ' ');
  const std::string by = silence->by.empty() ? replied_markup(silence->entry) : name(silence->by);
  return reason + " (" + by + ')' + (silence->until ? " until " + local_time(*silence->until) : "");
}

struct PagerDesk {
  const OnCallScope& call;
  std::string id;
  FeatureContext& context = call.context;
  EntryNames entries{context};
  ReplyBuilder out{};

  // Puts a denial into the reply.
  template <class T>
  bool succeeded(const OrDenial<T>& result) {
    if (!result) out.line(capitalized(replied_markup(result.error().message)));
    return result.has_value();
  }

  void link_to(const std::string& path, const std::string& label) {
    out.last_line('<' + escape(sites::working_console_url(context) + "/ui/#" + path) + '|' + label +
                  '>');
  }

  // Returns "" unless exactly one alert's id starts like this.
  [[nodiscard]] std::string whole_id(const std::string& start) const {
    const auto keys = context.document_keys(
        crdt::concat(documents::kAlertPrefix, start.substr(0, 1), "/", start.substr(1)), {}, 2);
    return keys.size() == 1 ? alerts::alert_id(keys.front()) : "";
  }

  void write_alert(const VisibleAlert& one) {
    const alerts::AlertRecord& record = one.alert.record;
    const std::string start = alerts::alert_id(record.key).substr(0, kRepliedIdChars);
    const std::string title = plain_text(one.title);
    out.line(crdt::concat("`", start, "` ", replied_markup(title),
                          one.service.empty() ? "" : " (" + entries.service(one.service) + ')',
                          ": ", alert_state_markup(context, one.assessment)));
    std::vector<Offer> offers;
    const alerts::Attention attention = one.assessment.attention;
    if (attention != alerts::Attention::kNone && attention != alerts::Attention::kAcknowledged)
      offers.push_back(offer_command("Acknowledge", "alert " + start + " ack"));
    if (attention != alerts::Attention::kNone)
      offers.push_back(offer_command("Snooze 30 min", "alert " + start + " snooze 30m"));
    if (one.home.is_service())
      offers.push_back(offer_command("Close", "alert " + start + " close"));
    offers.push_back(offer_command("Why", "why " + start));
    out.offer(offers);
  }

  void list_alerts(const std::string& service) {
    using Lists = std::vector<std::optional<OwnAlerts>>;
    std::size_t shown = 0;
    std::size_t total = 0;
    for (const auto mine :
         service.empty() ? Lists{OwnAlerts::kPages, OwnAlerts::kTeams} : Lists{std::nullopt}) {
      const auto found = find_firing(call, mine, service, kRepliedRowsMax - shown);
      if (!succeeded(found)) return;
      shown += found->first.size();
      total += found->total;
      for (const VisibleAlert& alert : found->first) write_alert(alert);
    }
    if (total == 0)
      out.line("No alert is firing for " +
               (service.empty() ? "you or your teams" : entries.service(service)) + '.');
    link_to("/alerts", total > kRepliedRowsMax ? count_of(total - kRepliedRowsMax, "more alert")
                                               : "All alerts");
  }

  void answer(const PagerCommand& command) {
    const auto reply = command_alert(call, whole_id(command.name), command.text, id);
    if (!succeeded(reply)) return;
    const std::string text = replied_markup(named_reply(context, *reply));
    out.line(reply->is_refused ? capitalized(text) : text);
    std::vector<Offer> offers = reply->offers;
    // A refusal offers other answers to the same alert.
    for (Offer& offer : offers) {
      if (reply->is_refused)
        std::get<RunText>(offer.press.action).text.insert(0, "alert " + command.name + ' ');
    }
    out.offer(offers);
  }

  void explain(const std::string& alert, const std::set<std::string>& ids, bool wants_own) {
    auto history =
        alert.empty() ? alerts::AlertHistory() : alerts::load_alert_history(context, alert);
    if (!history) return out.last_line("This peer is repairing the alert. Please try again soon.");
    alerts::AlertAccess access(context, call.caller);
    std::erase_if(history->firings, [&](const alerts::AlertFiring& one) {
      return !access.may_see(one.homes, one.heading.is_hidden) ||
             (wants_own && !latest_step_for(one.events, ids));
    });
    if (history->firings.empty()) {
      out.line(wants_own ? "No alert that you may see has paged you lately. An incident's "
                           "`timeline` has the pages from people."
                         : "There is no such alert, or you may not see it.");
      return;
    }
    const alerts::AlertFiring& firing = history->firings.back();
    out.line("📟 " + firing.heading.title);
    const alerts::HistoryNarrator narrator(context);
    if (const auto step = latest_step_for(firing.events, ids))
      out.line(narrator.why_chosen(*step, "were"));
    for (const auto& event :
         std::span(firing.events).last(std::min(firing.events.size(), kRepliedEventsMax)))
      out.line(crdt::concat("• ", local_time(event.at), ": ",
                            with_slack_times(narrator.markup_of(event))));
    link_to("/alerts/" + alert, "The whole history");
    if (wants_own)
      out.footer("This covers alerts. A page from a person is on its incident's timeline.");
  }

  void write_window(const Window& window) {
    out.line(crdt::concat("Maintenance holds the pages of ",
                          replied_markup(shown_scope(call.setup.reader(), window)), " from ",
                          local_time(window.start), " until ", local_time(window.end), "."));
    out.offer({offer_command("End it", "maintenance end " + window.id)});
  }

  // Takes a window's id, or the service of running windows. Others may still hold the same pages.
  void end_maintenance(const std::string& name) {
    if (!succeeded(admit_member(call))) return;
    const auto found = open_windows(call);
    if (!succeeded(found)) return;
    std::size_t ended = 0;
    for (const Window& window : *found) {
      const bool is_meant = window.id == name || (window.is_active(context.cluster_time()) &&
                                                  window.services == std::vector{name});
      if (is_meant && succeeded(close_window(call, window.id))) ++ended;
    }
    const bool is_noted = close_unseen_windows(call, name, id);
    out.line(ended == 0 ? "I ended no window." : "The maintenance has ended.");
    if (is_noted && context.cluster().partitioned())
      out.line(
          "Some peers are out of reach. Maintenance that was started there ends when they are "
          "back.");
    if (ended == found->size()) return;
    out.line("These windows remain:");
    maintain({});
  }

  void maintain(const PagerCommand& command) {
    if (!succeeded(admit_member(call))) return;
    if (!command.name.empty()) {
      const auto window = hold_service(call, command.name, command.duration, id);
      if (succeeded(window)) write_window(*window);
      return;
    }
    const auto found = open_windows(call);
    if (!succeeded(found)) return;
    const std::vector<Window>& windows = *found;
    if (windows.empty())
      out.line("There is no maintenance window. To start one, use `maintenance SERVICE 1h`.");
    for (std::size_t i = 0; i < std::min(windows.size(), kRepliedRowsMax); ++i)
      write_window(windows[i]);
    if (windows.size() > kRepliedRowsMax) link_to("/on-call/services", "More windows");
  }
};

Reply reply_of_pager(const OnCallScope& call, const PagerCommand& command,
                     const crdt::RequestId& id) {
  using Kind = PagerCommand::Kind;
  PagerDesk desk{call, to_string(id)};
  if (command.kind == Kind::kAlerts) {
    desk.list_alerts(command.name);
  } else if (command.kind == Kind::kAnswer) {
    desk.answer(command);
  } else if (command.kind == Kind::kWhy) {
    const std::set<std::string> ids = call.setup.people().ids_of(call.caller.user);
    desk.explain(
        command.name.empty() ? call.directory.last_alert_of(ids) : desk.whole_id(command.name), ids,
        command.name.empty());

  } else if (command.kind == Kind::kMaintenance) {
    desk.maintain(command);
  } else if (command.kind == Kind::kEndMaintenance) {
    desk.end_maintenance(command.name);
  } else {
    return run_duty_command(call, command);
  }
  return desk.out.finish();
}

}  // namespace

Reply run_pager_command(const OnCallScope& call, const PagerCommand& command,
                        const crdt::RequestId& id) {
  Reply reply = reply_of_pager(call, command, id);
  if (call.context.cluster().partitioned() && !reply.text().contains(phrase::kPartitioned)) {
    reply.footer += crdt::concat(reply.footer.empty() ? "" : " ", phrase::kPartitioned,
                                 ", so changes made there don't show here yet.");
  }
  return reply;
}

}  // namespace slack::paging
