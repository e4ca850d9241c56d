#include "slack/features/paging/front/duty_api.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include <functional>
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/entries/spelling.h"
#include "slack/domain/oncall/entries/values.h"
#include "slack/domain/oncall/past.h"
#include "slack/domain/oncall/swaps.h"
#include "slack/domain/oncall/teams.h"
#include "slack/features/paging/front/contact_api.h"
#include "slack/features/paging/front/schedule_api.h"
#include "slack/features/paging/notices/duty_record.h"

namespace slack::paging {
namespace {

OrDenial<std::string> person_in_path(const OnCallRequest& call) {
  const std::string_view named = call.request.parts.at(0);
  if (named == "me") return own_user_in(call);
  const auto found = call.setup.people().find(decode_path_part(named).value_or(""));
  if (!found) return Denial(404, found.error().message);
  return *found;
}

OrDenial<std::string> managed_person_in_path(const OnCallRequest& call) {
  auto user = person_in_path(call);
  if (!user || *user == call.caller.user || call.caller.role == Role::kOperator) return user;
  if (call.caller.is_from_page) return Denial(403, std::string(kPageSessionRefusal));
  Teams teams(call.setup);
  for (const std::string& team :
       call.caller.user.empty() ? std::set<std::string>() : teams.managed_by(call.caller.user)) {
    if (teams.find(team).value_or(Team()).members.contains(*user)) return user;
  }
  return Denial(403,
                "only operators and their team's managers can change another person's absences");
}

Interval rest_of(OnCallSetup& setup, const Absence& absence) {
  const crdt::WallTime now = std::chrono::floor<std::chrono::seconds>(setup.peer().now);
  return {std::max(absence.start, now), absence.end};
}

Duties duties_left_by(OnCallSetup& setup, const std::string& user, Interval range) {
  range.first = std::max<crdt::WallTime>(
      range.first, std::chrono::floor<std::chrono::seconds>(setup.peer().now));
  Duties left;
  if (setup.absences(user).empty()) return left;
  for (const std::string& name : schedules_naming(setup, user))
    left.append_range(
        left_in_schedule(setup, name, setup.schedule(name).value_or(Schedule()), range));
  std::erase_if(left, [&](const Duty& one) { return one.person != user; });
  std::ranges::stable_sort(left, {}, &Duty::start);
  return left;
}

// A manager can add anyone to their team, which must not change whom another team pages.
std::optional<Denial> why_not_managed(const OnCallRequest& call, const std::string& user,
                                      const Absence& absence) {
  if (user == call.caller.user || call.caller.role == Role::kOperator) return std::nullopt;
  Teams teams(call.setup);
  Duties duties = duties_during(call.setup, user, absence);
  // They may also stand in for someone.
  duties.append_range(duties_of(call.setup, user, rest_of(call.setup, absence)));
  for (const Duty& duty : duties) {
    if (teams.may_edit(call.caller, duty.family(), duty.entry)) continue;
    return Denial(
        403,
        crdt::concat(call.setup.label(user), " is also ", duty_text(call.setup, duty),
                     ", which you do not manage; they or an operator can change this absence"));
  }
  return std::nullopt;
}

// Only an operator's token gets here. It usually copies the person's calendar, which is no news.
void tell_of_absence(const OnCallRequest& call, const std::string& user, const Absence& absence,
                     DutyChange::Kind kind) {
  if (call.caller.user.empty() || call.caller.user == user) return;
  const DutyNews news{
      call.setup.peer().now,
      {{kind, {.entry = "", .start = absence.start, .end = absence.end}, call.caller.user}},
      1};
  call.context.update(duty_record_key(user), news.at,
                      [&](crdt::Edit& edit) { write_duty_news(edit, news); });
}

// Each schedule's requests are read once.
class DutyWriter {
 public:
  explicit DutyWriter(const OnCallRequest& call) : call_(call) {}

  nlohmann::json list(const Duties& duties, const std::function<bool(const Duty&)>& is_away) {
    nlohmann::json out = nlohmann::json::array();
    for (const Duty& duty : duties) {
      const bool is_step = duty.kind == Duty::Kind::kStep;
      out.push_back(
          {{"kind", name_of(duty.kind)},
           {"schedule", text_or_null(is_step ? "" : duty.entry)},
           {"policy", text_or_null(is_step && duty.entry != kOperatorsTarget ? duty.entry : "")},
           {"step", is_step ? nlohmann::json(duty.step) : nlohmann::json()},
           {"text", capitalized(duty_text(call_.setup, duty))},
           {"start", timestamp_text(duty.start)},
           {"end", timestamp_text(duty.end)},
           {"away", is_away(duty)},
           {"swap", text_or_null(is_step ? "" : open_request_for(duty, is_away(duty)))}});
    }
    return out;
  }

 private:
  std::string open_request_for(const Duty& duty, bool is_away) {
    const auto [known, is_new] = swaps_.try_emplace(duty.entry);
    if (is_new) {
      const Schedule schedule = call_.setup.schedule(duty.entry).value_or(Schedule());
      known->second = Swaps(call_.context, call_.setup, duty.entry, schedule).all();
    }
    for (const Swap& swap : known->second) {
      if (swap.is_open() && (is_away || !swap.is_absence) && swap.person == duty.person &&
          swap.start < duty.end && duty.start < swap.end)
        return swap.id;
    }
    return "";
  }

  const OnCallRequest& call_;
  std::map<std::string, std::vector<Swap>> swaps_;
};

nlohmann::json absence_json(const Absence& absence) {
  return {{"id", text_or_null(absence.is_in_entry ? "" : absence.id)},
          {"start", timestamp_text(absence.start)},
          {"end", timestamp_text(absence.end)}};
}

crdt::Result<bool> is_dry_run(const OnCallRequest& call) {
  const std::string value = to_lower(trim_typed(call.request.query.at("dry_run")));
  if (value == "true" || value == "1") return true;
  if (value.empty() || value == "false" || value == "0") return false;
  return crdt::Error("dry_run: expected true or false");
}

std::string zone_or_utc(OnCallSetup& setup, const std::string& user) {
  const std::string zone = users::home_zone(setup.people(), user);
  return zone.empty() ? "UTC" : zone;
}

}  // namespace

Duties duties_during(OnCallSetup& setup, const std::string& user, const Absence& absence) {
  return planned_duties_of(setup, user, rest_of(setup, absence));
}

RouteResponse get_own_shifts(const OnCallRequest& call) {
  const auto user = own_user_in(call);
  if (!user) return user.error();
  const crdt::WallTime now = std::chrono::floor<std::chrono::seconds>(call.setup.peer().now);
  nlohmann::json shifts = nlohmann::json::array();
  for (const Duty& duty : duties_of(call.setup, *user, {now, now + kLookAhead})) {
    if (duty.kind == Duty::Kind::kShift)
      shifts.emplace_back(shift_json({duty.start, duty.end, {*user}}))["schedule"] = duty.entry;
  }
  return json_response({{"shifts", std::move(shifts)}});
}

RouteResponse get_duties(const OnCallRequest& call) {
  const auto user = person_in_path(call);
  if (!user) return user.error();
  const auto range = range_in_query(call, kLookAhead);
  if (!range) return error_response(400, range.error().message);
  const std::vector<Absence>& absences = call.setup.absences(*user);
  nlohmann::json away = nlohmann::json::array();
  for (const Absence& one : absences) {
    if (one.end > call.setup.peer().now) away.push_back(absence_json(one));
  }
  DutyWriter writer(call);
  auto duties = writer.list(duties_of(call.setup, *user, *range), [&](const Duty& duty) {
    return duty.kind == Duty::Kind::kStep &&
           !common_times({{duty.start, duty.end}}, times_of(absences)).empty();
  });
  auto left = writer.list(duties_left_by(call.setup, *user, *range), [](auto&) { return true; });
  if (call.setup.incomplete())
    return error_response(503, "this peer is repairing a schedule; try another peer");
  return json_response({{"person", *user},
                        {"name", call.setup.label(*user)},
                        {"zone", zone_or_utc(call.setup, *user)},
                        {"duties", std::move(duties)},
                        {"needs_cover", std::move(left)},
                        {"away", std::move(away)}});
}

RouteResponse post_absence(const OnCallRequest& call) {
  const auto user = managed_person_in_path(call);
  if (!user) return user.error();
  const auto is_dry = is_dry_run(call);
  if (!is_dry) return error_response(400, is_dry.error().message);
  const auto asked = parse_input(call.request.body, [](const ValueReader& body) {
    body.expect_keys({"ask_for_cover", "end", "start"});
    const bool asks = !body["ask_for_cover"].present() || body["ask_for_cover"].boolean();
    return std::pair(read_absence(body), asks);
  });
  if (!asked) return error_response(400, asked.error().message);
  const PeerView& peer = call.setup.peer();
  const std::string zone_name = zone_or_utc(call.setup, *user);
  Zone zone(zone_name, peer.utc_offset);
  const auto [start, end] = asked->first.in(zone);
  const auto absence =
      check_absence(call.context, *user, {start, end, asked->second ? peer.now : crdt::WallTime()});
  if (!absence) return error_response(422, absence.error().message);
  if (const auto denial = why_not_managed(call, *user, *absence)) return *denial;
  const bool is_new = !std::ranges::contains(call.setup.absences(*user), absence->id, &Absence::id);
  const auto added = *is_dry ? crdt::Result<void>()
                             : add_absence(call.context, *user, *absence, call.caller.actor());
  if (!added) return error_response(503, added.error().message);
  if (is_new && !*is_dry) tell_of_absence(call, *user, *absence, DutyChange::Kind::kAway);
  OnCallSetup after(call.context);
  const OnCallRequest later{{call.context, call.caller, call.audit, after, call.watch, call.pager,
                             call.notices, call.directory},
                            call.request};
  nlohmann::json out = absence_json(*absence);
  if (*is_dry) out["id"] = nullptr;
  out["name"] = after.label(*user);
  out["zone"] = zone_name;
  out["duties"] =
      DutyWriter(later).list(duties_during(after, *user, *absence), [](auto&) { return true; });
  return json_response(out, *is_dry ? 200 : 201);
}

RouteResponse delete_absence(const OnCallRequest& call) {
  const auto user = managed_person_in_path(call);
  if (!user) return user.error();
  const std::vector<Absence>& all = call.setup.absences(*user);
  const auto found = std::ranges::find(all, call.request.parts.at(1), &Absence::id);
  if (found == all.end())
    return error_response(404, "there is no such absence; it may have been ended");
  if (const auto denial = why_not_managed(call, *user, *found)) return *denial;
  const auto ended = end_absence(call.context, *user, *found, call.caller.actor());
  if (!ended) return error_response(found->is_in_entry ? 422 : 503, ended.error().message);
  tell_of_absence(call, *user, *found, DutyChange::Kind::kBack);
  return json_response({{"id", found->id}});
}

RouteResponse put_zone(const OnCallRequest& call) {
  const auto user = person_in_path(call);
  if (!user) return user.error();
  if (*user != call.caller.user && call.caller.role != Role::kOperator)
    return error_response(403, "only operators can change another person's time zone");
  auto body = parse_json(call.request.body);
  if (body) respell_times(*body);
  const auto zone = parse_input(body ? json_text(*body) : std::string(call.request.body),
                                [](const ValueReader& root) {
                                  root.expect_keys({"zone"});
                                  return root["zone"].text(1, 64);
                                });
  if (!zone) return error_response(400, zone.error().message);
  if (!Zone(*zone, call.setup.peer().utc_offset).known()) {
    return error_response(400, "$.zone: there is no time zone " + quote_typed(*zone) +
                                   "; expected a name such as Europe/Berlin");
  }
  // The dates of the absences in their entry move with the zone.
  if (std::ranges::any_of(call.setup.absences(*user), &Absence::is_in_entry))
    record_past_of(call.context, *user);
  if (!users::choose_home_zone(call.context, *user, *zone))
    return error_response(503, "this peer could not store the change; try another peer");
  return json_response({{"zone", *zone}});
}

}  // namespace slack::paging
