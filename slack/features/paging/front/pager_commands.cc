#include "slack/features/paging/front/pager_commands.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/alert/access.h"
#include "slack/domain/alert/history_text.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/people/people_list.h"
#include "slack/features/paging/front/alert_api.h"
#include "slack/features/paging/front/maintenance_api.h"
#include "slack/features/paging/front/schedule_api.h"

namespace slack::paging {
namespace {

constexpr std::size_t kRepliedRowsMax = 10;
constexpr std::size_t kRepliedEventsMax = 25;
constexpr std::size_t kRepliedIdChars = 12;

std::string markup_at(const nlohmann::json& object, std::string_view key) {
  return escaped(string_at(object, key), 500);
}

std::string slack_time_at(const nlohmann::json& object, std::string_view key) {
  return local_time(parse_rfc3339(string_at(object, key)).value_or(crdt::WallTime()));
}

std::string alert_state_markup(const nlohmann::json& alert) {
  const nlohmann::json& silence = child(alert, "silence");
  if (!silence.is_object()) {
    const std::string paged = comma_list(
        child(alert, "paged"), [](const nlohmann::json& one) { return markup_at(one, "name"); });
    return markup_at(alert, "attention") + (paged.empty() ? "" : ", paged " + paged);
  }
  std::string reason = markup_at(silence, "reason");
  std::ranges::replace(reason, '_', ' ');
  return reason + " (" + markup_at(child(silence, "by"), "name") + ')' +
         (child(silence, "until").is_string() ? " until " + slack_time_at(silence, "until") : "");
}

RouteResponse whole_alert_list(const OnCallRequest& call) {
  for (const auto next_part = begin_alert_list(call);;) {
    Budget budget;
    if (auto response = next_part(budget)) return *std::move(response);
  }
}

struct PagerDesk {
  FeatureContext& context;
  const ServeRoute& serve;
  const Caller& caller;
  std::string id;
  ReplyBuilder out{};

  // Puts a refusal into the reply, and then returns null.
  nlohmann::json call(const OnCallHandler& handler, const std::string& part,
                      const std::string& query = {}, const nlohmann::json& body = {}) {
    const Audit audit = [this](const AuditEvent& event) { context.audit(caller.user, event); };
    const RouteResponse response = serve(
        handler,
        {Route(), Form::parse(query).value(), {}, {}, json_text(body), {part}, caller, id, audit});
    nlohmann::json parsed = parse_json(response.body).value_or(nullptr);
    if (response.status / 100 == 2) return parsed;
    out.line(capitalized(markup_at(parsed, "error")));
    return nullptr;
  }

  void link_to(const std::string& path, const std::string& label) {
    out.last_line('<' + escape(context.settings().console_url + "/ui/#" + path) + '|' + label +
                  '>');
  }

  // Returns "" unless exactly one alert's id starts like this.
  [[nodiscard]] std::string whole_id(const std::string& start) const {
    const auto keys = context.document_keys(
        crdt::concat("alert/", start.substr(0, 1), "/", start.substr(1)), {}, 2);
    return keys.size() == 1 ? alerts::alert_id(keys.front()) : "";
  }

  void write_alert(const nlohmann::json& alert) {
    const std::string start = string_at(alert, "id").substr(0, kRepliedIdChars);
    const std::string service = markup_at(alert, "service");
    out.line(crdt::concat("`", start, "` ", markup_at(alert, "title"),
                          service.empty() ? "" : " (" + service + ')', ": ",
                          alert_state_markup(alert)));
    std::vector<Offer> offers;
    const std::string attention = string_at(alert, "attention");
    if (!attention.empty() && attention != "acknowledged")
      offers.push_back(offer_command("Acknowledge", "alert " + start + " ack"));
    if (!attention.empty())
      offers.push_back(offer_command("Snooze 30 min", "alert " + start + " snooze 30m"));
    if (child(alert, "incident").is_null())
      offers.push_back(offer_command("Close", "alert " + start + " close"));
    offers.push_back(offer_command("Why", "why " + start));
    out.offer(offers);
  }

  void list_alerts(const std::string& service) {
    const std::vector<std::string> own{"mine=pages&limit=10", "mine=teams&limit=10"};
    std::size_t shown = 0;
    std::size_t total = 0;
    for (const std::string& query :
         service.empty() ? own : std::vector{form_encode("service", service)}) {
      const nlohmann::json found = call(whole_alert_list, "", query);
      if (found.is_null()) return;
      total += found.value("total", found.at("alerts").size());
      for (const nlohmann::json& alert : found.at("alerts")) {
        if (shown++ < kRepliedRowsMax) write_alert(alert);
      }
    }
    if (total == 0)
      out.line("No alert is firing for " + (service.empty() ? "you or your teams" : service) + '.');
    link_to("/alerts", total > kRepliedRowsMax ? count_of(total - kRepliedRowsMax, "more alert")
                                               : "All alerts");
  }

  void explain(const std::string& alert, const std::set<std::string>& ids, bool wants_own) {
    auto history =
        alert.empty() ? alerts::AlertHistory() : alerts::load_alert_history(context, alert);
    if (!history) return out.last_line("This peer is repairing the alert. Please try again soon.");
    alerts::AlertAccess access(context, caller);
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
    if (const auto step = latest_step_for(firing.events, ids)) out.line(why_chosen(*step, "were"));
    const alerts::HistoryNarrator narrator(context, caller.user);
    for (const auto& event :
         std::span(firing.events).last(std::min(firing.events.size(), kRepliedEventsMax)))
      out.line(crdt::concat("• ", local_time(event.at), ": ", narrator.markup_of(event)));
    link_to("/alerts/" + alert, "The whole history");
    if (wants_own)
      out.footer("This covers alerts. A page from a person is on its incident's timeline.");
  }

  void list_shifts() {
    const nlohmann::json found = call(for_members(get_own_shifts), "me");
    if (found.is_null()) return;
    const nlohmann::json& shifts = found.at("shifts");
    out.line(shifts.empty() ? "You have no shift in the next ten weeks." : "Your next shifts:");
    for (std::size_t i = 0; i < std::min(shifts.size(), kRepliedRowsMax); ++i) {
      out.line(crdt::concat("• *", markup_at(shifts[i], "schedule"), "* from ",
                            slack_time_at(shifts[i], "start"), " until ",
                            slack_time_at(shifts[i], "end")));
    }
  }

  void write_window(const nlohmann::json& window) {
    out.line(crdt::concat("Maintenance holds the pages of ", markup_at(window, "scope"), " from ",
                          slack_time_at(window, "start"), " until ", slack_time_at(window, "end"),
                          "."));
    out.offer({offer_command("End it", "maintenance end " + string_at(window, "id"))});
  }

  // Takes a window's id, or the service of running windows. Others may still hold the same pages.
  void end_maintenance(const std::string& name) {
    const nlohmann::json found = call(for_members(get_maintenance), "");
    if (found.is_null()) return;
    std::size_t ended = 0;
    for (const nlohmann::json& window : found.at("windows")) {
      const bool is_meant =
          window.at("id") == name ||
          (window.at("active") == true && window.at("services") == nlohmann::json::array({name}));
      if (is_meant && !call(for_members(delete_maintenance), window.at("id")).is_null()) ++ended;
    }
    out.line(ended == 0 ? "I ended no window." : "The maintenance has ended.");
    if (ended == found.at("windows").size()) return;
    out.line("These windows remain:");
    maintain({});
  }

  void maintain(const PagerCommand& command) {
    if (!command.name.empty()) {
      const nlohmann::json window =
          call(for_members(post_maintenance), "", "",
               {{"services", nlohmann::json::array({command.name})},
                {"duration", std::to_string(command.duration.count()) + 'm'}});
      if (!window.is_null()) write_window(window);
      return;
    }
    const nlohmann::json found = call(for_members(get_maintenance), "");
    if (found.is_null()) return;
    const nlohmann::json& windows = found.at("windows");
    if (windows.empty())
      out.line("There is no maintenance window. To start one, use `maintenance SERVICE 1h`.");
    for (std::size_t i = 0; i < std::min(windows.size(), kRepliedRowsMax); ++i)
      write_window(windows[i]);
    if (windows.size() > kRepliedRowsMax) link_to("/on-call", "More windows");
  }
};

}  // namespace

Reply run_pager_command(FeatureContext& context, const alerts::PageDirectory& directory,
                        const ServeRoute& serve, const Caller& caller, const PagerCommand& command,
                        const crdt::RequestId& id) {
  using Kind = PagerCommand::Kind;
  PagerDesk desk{context, serve, caller, to_string(id)};
  if (command.kind == Kind::kAlerts) {
    desk.list_alerts(command.name);
  } else if (command.kind == Kind::kAnswer) {
    const nlohmann::json answer = desk.call(post_alert_command, desk.whole_id(command.name), "",
                                            {{"text", plain_text(command.text)}});
    if (!answer.is_null()) desk.out.line(markup_at(answer, "reply"));
  } else if (command.kind == Kind::kWhy) {
    const std::set<std::string> ids = users::PeopleList(context).ids_of(caller.user);
    desk.explain(command.name.empty() ? directory.last_alert_of(ids) : desk.whole_id(command.name),
                 ids, command.name.empty());
  } else if (command.kind == Kind::kShifts) {
    desk.list_shifts();
  } else if (command.kind == Kind::kMaintenance) {
    desk.maintain(command);
  } else {
    desk.end_maintenance(command.name);
  }
  return desk.out.finish();
}

}  // namespace slack::paging
