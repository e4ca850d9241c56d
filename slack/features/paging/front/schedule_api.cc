#include "slack/features/paging/front/schedule_api.h"

#include <algorithm>
#include <iterator>
#include <nlohmann/json.hpp>

#include "crdt/base/duration.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/json/read_value.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/alert/coverage.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/colleagues.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/domain/oncall/duties.h"
#include "slack/domain/oncall/entries/spelling.h"
#include "slack/domain/oncall/entries/values.h"
#include "slack/domain/oncall/entries/zone.h"
#include "slack/domain/oncall/overrides.h"
#include "slack/domain/oncall/past.h"
#include "slack/domain/oncall/references.h"
#include "slack/domain/oncall/review.h"
#include "slack/domain/oncall/teams.h"
#include "slack/domain/oncall/typed_names.h"
#include "slack/domain/people/people.h"
#include "slack/domain/people/person_json.h"
#include "slack/features/paging/front/contact_api.h"
#include "slack/features/paging/front/setup_report.h"
#include "slack/features/paging/front/swap_api.h"
#include "slack/runtime/hooks/hooks.h"

namespace slack::paging {

nlohmann::json first_or_null(const People& people) {
  return people.empty() ? nlohmann::json() : nlohmann::json(people.front());
}

nlohmann::json shift_json(const Shift& shift) {
  return {{"start", timestamp_text(shift.start)},
          {"end", timestamp_text(shift.end)},
          {"person", first_or_null(shift.people)},
          {"people", shift.people}};
}

crdt::Result<crdt::WallTime> time_in_query(const OnCallRequest& call, const std::string& name,
                                           crdt::WallTime fallback) {
  std::string text(trim_typed(call.request.query.at(name)));
  if (text.empty()) return fallback;
  // A plus sign that was not encoded arrives as a space.
  if (text.size() > 16 && text[text.size() - 6] == ' ') text[text.size() - 6] = '+';
  const auto time = parse_rfc3339(text);
  if (time && *time < kLatestTime) return *time;
  return crdt::Error(name + ": expected a time before 2100, such as 2026-03-29T01:00:00Z");
}

crdt::Result<Interval> range_in_query(const OnCallRequest& call, std::chrono::days length) {
  const auto from =
      time_in_query(call, "from", std::chrono::floor<std::chrono::seconds>(call.setup.peer().now));
  if (!from) return from.error();
  const auto to = time_in_query(call, "to", *from + length);
  if (!to) return to.error();
  if (*to <= *from || *to - *from > kCalendarSpanMax)
    return crdt::Error("to: expected a time within 100 days after `from`");
  return Interval(*from, *to);
}

std::string schedule_name_in(const OnCallRequest& call) {
  const std::string typed = decode_path_part(call.request.parts.at(0)).value_or("");
  const auto key = entry_key(call.context, kScheduleKeys, typed);
  return present_name(call.setup.reader(), kScheduleKeys, key ? *key : typed);
}

RouteResponse missing_schedule(const OnCallRequest& call) {
  if (call.setup.incomplete()) return error_response(503, kRepairingSchedule);
  if (const auto key = entry_key(call.context, kScheduleKeys, schedule_name_in(call)); !key)
    return error_response(404, key.error().message);
  return error_response(404, "there is no schedule " + quote_typed(schedule_name_in(call)));
}

namespace {

nlohmann::json duty_json(const CurrentShift& duty) {
  return {{"person", first_or_null(duty.people)},
          {"people", duty.people},
          {"until", duty.until ? nlohmann::json(timestamp_text(*duty.until)) : nlohmann::json()}};
}

// Maps the ids of the people in a response to the names that are known.
nlohmann::json names_json(FeatureContext& context, const std::vector<std::string>& people) {
  users::NameCache names(context);
  nlohmann::json out = nlohmann::json::object();
  for (const std::string& user : people) {
    if (!user.empty() && !names(user).empty()) out[user] = names(user);
  }
  return out;
}

// Includes those who have had a shift since that time, and have been removed.
People people_since(const Schedule& schedule, crdt::WallTime from) {
  People people = schedule.people();
  for (const std::vector<Shift>* past : {&schedule.past, &schedule.past_of_next}) {
    for (const Shift& shift : *past) {
      for (const std::string& user : shift.people) {
        if (shift.end > from && !std::ranges::contains(people, user)) people.push_back(user);
      }
    }
  }
  return people;
}

nlohmann::json shifts_json(const std::vector<Shift>& shifts) {
  nlohmann::json out = nlohmann::json::array();
  for (const Shift& shift : shifts) out.push_back(shift_json(shift));
  return out;
}

// A person sees what they can repair, and what everyone should know.
bool concerns_caller(OnCallSetup& setup, const Caller& caller, const Finding& finding) {
  if (caller.role != Role::kResponder || caller.user.empty() || finding.about == caller.user)
    return true;
  if (finding.code == "unattended-alerts" || finding.code == "in-maintenance") return true;
  const std::string family = finding.about.substr(0, finding.about.rfind('/') + 1);
  const std::string name = finding.about.substr(family.size());
  Teams teams(setup);
  if (family == kScheduleKeys &&
      std::ranges::contains(colleagues_in(setup.schedule(name).value_or(Schedule()), setup.peer()),
                            caller.user))
    return true;
  if (!PersonId(finding.about).is_person())
    return !family.empty() && teams.may_edit(caller, family, name);
  return std::ranges::any_of(teams.managed_by(caller.user), [&](const std::string& team) {
    return teams.find(team).value_or(Team()).members.contains(finding.about);
  });
}

struct WarningsReport : SetupReport {
  using SetupReport::SetupReport;

  void add(const Finding& finding) {
    if (!concerns_caller(setup, caller, finding)) return;
    body["warnings"].push_back(warning_of(finding));
  }

  std::optional<alerts::AlertConfig> config;
  Findings findings;
};

bool may_change(const OnCallRequest& call, const Schedule& schedule) {
  const Caller& caller = call.caller;
  return caller.role == Role::kOperator ||
         (caller.role == Role::kResponder &&
          (caller.user.empty() || call.setup.may_override(caller.user, schedule)));
}

RouteResponse not_set_up_for_on_call() {
  return error_response(403, "only people who are set up for on-call can change a shift");
}

nlohmann::json overrides_json(Schedule schedule, crdt::WallTime from) {
  std::ranges::sort(schedule.overrides, {}, &Override::start);
  nlohmann::json out = nlohmann::json::array();
  for (const Override& one : schedule.overrides) {
    if (one.end <= from) continue;
    out.push_back({{"id", text_or_null(one.by.empty() ? "" : one.id)},
                   {"person", text_or_null(one.person)},
                   {"start", timestamp_text(one.start)},
                   {"end", timestamp_text(one.end)},
                   {"replaces", text_or_null(one.replaces)},
                   {"adds", one.adds},
                   {"by", text_or_null(one.by)}});
  }
  return out;
}

nlohmann::json away_json(OnCallSetup& setup, const Schedule& schedule, Interval range) {
  nlohmann::json out = nlohmann::json::array();
  for (const std::string& user : schedule.people()) {
    for (const auto& [start, end] : times_of(setup.absences(user))) {
      if (start < range.second && range.first < end)
        out.push_back(
            {{"person", user}, {"start", timestamp_text(start)}, {"end", timestamp_text(end)}});
    }
  }
  return out;
}

// Returns the time in which everyone has a turn, at least two weeks and at most a year.
std::chrono::seconds whole_cycle(const Schedule& schedule) {
  std::chrono::seconds longest = kGapNotice;
  for (const Layer& layer : schedule.layers) {
    const auto turns =
        std::ssize(layer.edits.empty() ? layer.participants : layer.edits.back().participants);
    longest =
        std::max<std::chrono::seconds>(longest, (layer.period.hours + layer.period.months) * turns);
  }
  return std::min<std::chrono::seconds>(longest, std::chrono::days(366));
}

std::vector<std::string> unreachable_in(const OnCallRequest& call, const Schedule& schedule) {
  std::vector<std::string> people = schedule.people();
  std::erase_if(people, [&](const std::string& user) {
    return std::ranges::any_of(call.setup.contacts(user), [&](const Contact& one) {
      return can_send(call.context, *one.provider);
    });
  });
  return people;
}

crdt::Result<Override> override_in(const OnCallRequest& call) {
  const auto body = parse_json(call.request.body);
  if (!body || !body->is_object()) return crdt::Error("the body must be a JSON object");
  std::optional<crdt::Error> error;
  const ValueReader in(*body, error, "");
  in.expect_keys({"adds", "end", "person", "replaces", "start"});
  if (!body->contains("person")) in.fail("person", "expected a person, or null for nobody");
  const std::string actor = call.caller.actor();
  const std::string_view key = call.request.idempotency_key;
  const auto person_at = [&](const char* name) -> std::string {
    if (!in[name].present()) return "";
    const auto found = call.setup.people().find(in[name].text(1, 254));
    if (!found) in[name].fail(found.error().message);
    return found ? *found : "";
  };
  Override added{
      .person = person_at("person"),
      .start = in["start"].present() ? read_instant(in["start"]) : crdt::WallTime(),
      .end = read_instant(in["end"]),
      .replaces = person_at("replaces"),
      .by = actor,
      .id = to_string(key.empty() ? call.context.unique_id()
                                  : crdt::request_id_of({actor, key, call.request.body})),
      .adds = in["adds"].present() && in["adds"].boolean()};
  if (added.adds && !added.replaces.empty()) in.fail("adds", "cannot be combined with `replaces`");
  if (error) return *error;
  return added;
}

RouteResponse forecast_response(const OnCallRequest& call, const Policy& policy) {
  users::NameCache names(call.context);
  nlohmann::json steps = nlohmann::json::array();
  std::chrono::seconds round{0};
  for (const auto& [after, notified] : call.setup.forecast(policy, call.setup.peer().now)) {
    nlohmann::json people = nlohmann::json::array();
    for (const std::string& user : notified) {
      nlohmann::json& person = people.emplace_back(users::person_json(user, names));
      for (const Contact& contact : call.setup.contacts(user))
        person["by"].push_back(contact.provider->name);
    }
    if (!people.empty()) round += policy.steps.at(steps.size()).wait;
    steps.push_back({{"after_seconds", after.count()}, {"people", people}});
  }
  const std::string fallback = call.setup.safeguards().fallback_target();
  const bool has_fallback = fallback != kOperatorsTarget || call.setup.reaches_anyone(fallback);
  return json_response({{"steps", std::move(steps)},
                        {"round_seconds", round.count()},
                        {"fallback", text_or_null(has_fallback ? fallback : "")}});
}

// Returns a schedule in the spelling that `muster apply` would store.
std::string as_applied(std::string_view body, const ZoneLookup& zones) {
  auto schedule = parse_json(body);
  if (!schedule) return std::string(body);
  resolve_local_times(*schedule, zones);
  respell_times(*schedule);
  return json_text(*schedule);
}

}  // namespace

RouteResponse get_schedules(const OnCallRequest& call) {
  nlohmann::json schedules = nlohmann::json::array();
  for (const std::string& name : call.setup.names(kScheduleKeys)) {
    schedules.push_back({{"name", name}});
  }
  return json_response({{"schedules", std::move(schedules)}});
}

RouteResponse get_schedule(const OnCallRequest& call) {
  auto schedule = call.setup.schedule(schedule_name_in(call));
  if (!schedule) return missing_schedule(call);
  schedule->is_of_next = call.request.query.at("next") == "true";
  const PeerView& peer = call.setup.peer();
  const auto range = range_in_query(call, kGapNotice);
  if (!range) return error_response(400, range.error().message);
  const auto [from, to] = *range;
  add_past(call.setup, schedule_name_in(call), *schedule);
  Schedule own = *schedule;
  own.is_of_next = false;
  return json_response(
      {{"name", schedule_name_in(call)},
       {"zone", schedule->zone},
       {"on_call", duty_json(shift_at(*schedule, peer.utc_offset, peer.now))},
       {"shifts", shifts_json(shifts_between(*schedule, peer.utc_offset, from, to))},
       {"backup", shifts_json(backup_shifts(call.setup, schedule_name_in(call), own, *range))},
       {"away", away_json(call.setup, own, *range)},
       {"overrides", overrides_json(*schedule, from)},
       {"swaps", swaps_json(Swaps(call.context, call.setup, schedule_name_in(call), own))},
       {"people", schedule->people()},
       {"names", names_json(call.context, people_since(*schedule, from))},
       {"may_override", may_change(call, *schedule)}});
}

RouteResponse preview_schedule(const OnCallRequest& call) {
  auto given =
      parse_input(as_applied(call.request.body, call.setup.peer().utc_offset), read_schedule);
  if (!given) return error_response(400, given.error().message);
  const PeerView& peer = call.setup.peer();
  if (!Zone(given->zone, peer.utc_offset).known())
    return error_response(400, "$.zone: expected a name such as Europe/Berlin");
  const Schedule schedule = call.setup.complete(*std::move(given), schedule_name_in(call));
  const auto stored = call.setup.schedule(schedule_name_in(call));
  const crdt::WallTime now = std::chrono::floor<std::chrono::seconds>(peer.now);
  const crdt::WallTime end = now + whole_cycle(schedule);
  std::vector<std::string> people = schedule.people();
  nlohmann::json before;
  if (stored) {
    const CurrentShift duty = shift_at(*stored, peer.utc_offset, now);
    before = duty_json(duty);
    people.insert(people.end(), duty.people.begin(), duty.people.end());
  }
  return json_response(
      {{"zone", schedule.zone},
       {"shifts", shifts_json(shifts_between(schedule, peer.utc_offset, now, end))},
       {"backup",
        shifts_json(backup_shifts(call.setup, schedule_name_in(call), schedule, {now, end}))},
       {"unreachable", unreachable_in(call, {.layers = schedule.layers})},
       {"on_call", duty_json(shift_at(schedule, peer.utc_offset, now))},
       {"on_call_before", std::move(before)},
       {"names", names_json(call.context, people)}});
}

RouteResponse preview_policy(const OnCallRequest& call) {
  auto given = parse_input(call.request.body, read_policy);
  if (!given) return error_response(400, given.error().message);
  const Policy policy =
      call.setup.complete(*std::move(given), std::string(call.request.parts.at(0)));
  return forecast_response(call, policy);
}

RouteResponse get_policy_on_call(const OnCallRequest& call) {
  const std::string typed = decode_path_part(call.request.parts.at(0)).value_or("");
  const auto key = entry_key(call.setup.reader(), kTargetKeys, typed);
  if (!key) return error_response(404, key.error().message);
  if (const auto policy = call.setup.policy_for(*key)) return forecast_response(call, *policy);
  if (call.setup.incomplete())
    return error_response(503, "this peer is repairing the policy; try another peer");
  return error_response(404, "there is no policy, schedule or service " + quote_typed(typed));
}

RouteResponse get_on_call(const OnCallRequest& call) {
  auto schedule = call.setup.schedule(schedule_name_in(call));
  if (!schedule) return missing_schedule(call);
  add_past(call.setup, schedule_name_in(call), *schedule);
  const auto at = time_in_query(call, "at", call.setup.peer().now);
  if (!at) return error_response(400, at.error().message);
  return json_response(duty_json(shift_at(*schedule, call.setup.peer().utc_offset, *at)));
}

RouteResponse preview_override(const OnCallRequest& call) {
  auto schedule = call.setup.schedule(schedule_name_in(call));
  if (!schedule) return missing_schedule(call);
  if (!may_change(call, *schedule)) return not_set_up_for_on_call();
  auto added = override_in(call);
  if (!added) return error_response(400, added.error().message);
  const PeerView& peer = call.setup.peer();
  added->start =
      std::max<crdt::WallTime>(added->start, std::chrono::floor<std::chrono::seconds>(peer.now));
  if (added->end <= added->start)
    return error_response(422, "the end must be after the start, and in the future");
  added->order = UINT64_MAX;
  const Interval range{added->start,
                       std::min<crdt::WallTime>(added->end, added->start + kCalendarSpanMax)};
  added->despite = absences_waived_by(call.setup, *added);
  schedule->away[added->person] = call.setup.absences(added->person);
  schedule->overrides.push_back(*std::move(added));
  return json_response(
      {{"shifts",
        shifts_json(shifts_between(*schedule, peer.utc_offset, range.first, range.second))},
       {"backup", shifts_json(backup_shifts(call.setup, schedule_name_in(call), *schedule, range))},
       {"away", away_json(call.setup, *schedule, range)},
       {"unreachable", unreachable_in(call, *schedule)},
       {"names", names_json(call.context, schedule->people())}});
}

RouteResponse post_override(const OnCallRequest& call) {
  const auto schedule = call.setup.schedule(schedule_name_in(call));
  if (!schedule) return missing_schedule(call);
  if (!may_change(call, *schedule)) return not_set_up_for_on_call();
  auto added = override_in(call);
  if (!added) return error_response(400, added.error().message);
  const auto stored = add_override(call.context, schedule_name_in(call), *added);
  if (!stored) return error_response(422, stored.error().message);
  return json_response({{"id", added->id}}, 201);
}

RouteResponse delete_override(const OnCallRequest& call) {
  const auto schedule = call.setup.schedule(schedule_name_in(call));
  if (!schedule) return missing_schedule(call);
  if (!may_change(call, *schedule)) return not_set_up_for_on_call();
  const std::string id(call.request.parts.at(1));
  const auto found = std::ranges::find(schedule->overrides, id, &Override::id);
  if (found == schedule->overrides.end() || found->by.empty()) {
    return error_response(404, "there is no such override");
  }
  if (!remove_override(call.context, schedule_name_in(call), id, call.caller.actor())) {
    return error_response(503, "this peer could not store the change; try another peer");
  }
  return json_response({{"id", id}});
}

RouteResponse get_policies(const OnCallRequest& call) {
  nlohmann::json policies = nlohmann::json::array();
  std::vector<std::string> people;
  for (const std::string& name : call.setup.names(kPolicyKeys)) {
    const Policy policy = call.setup.policy(name).value_or(Policy());
    nlohmann::json steps = nlohmann::json::array();
    for (const PolicyStep& step : policy.steps) {
      std::vector<std::string> schedules;
      std::vector<std::string> next;
      for (const std::string& one : step.schedules)
        (one.ends_with(kNextInRotation) ? next : schedules).push_back(without_next(one));
      steps.push_back({{"people", step.people},
                       {"schedules", schedules},
                       {"take_turns", step.takes_turns},
                       {"wait", crdt::compact_duration(step.wait)}});
      if (!next.empty()) steps.back()["next"] = next;
      people.insert(people.end(), step.people.begin(), step.people.end());
    }
    policies.push_back(
        {{"name", name},
         {"steps", std::move(steps)},
         {"repeat", policy.repeat},
         {"ack_timeout",
          text_or_null(policy.ack_timeout ? crdt::compact_duration(*policy.ack_timeout) : "")},
         {"delay", crdt::compact_duration(policy.delay)}});
  }
  return json_response(
      {{"policies", std::move(policies)}, {"names", names_json(call.context, people)}});
}

void get_warnings(const OnCallRequest& call, const Respond& respond) {
  static constexpr LongKind kReviews{"this peer is running too many checks; try again",
                                     LongKind::Order::kOneByOne, 256};
  const auto report = std::make_shared<WarningsReport>(call);
  Findings& findings = report->findings;
  if (const std::size_t count = call.notices.stale_count(); count > 0) {
    findings.push_back({"stale-alerts",
                        count_of(count, "alert") + (count == 1 ? " is" : " are") +
                            " stale: never resolved, but paging nobody until the next report",
                        "The console's Alerts page and GET /api/v1/alerts list them. Close those "
                        "whose problem is over, or give their service a `close_after`",
                        false});
  }
  if (const std::uint32_t count = call.pager.totals().unattended; count > 0) {
    findings.push_back(
        with_self_alert(SelfAlert::kNever,
                        {"unattended-alerts",
                         count_of(count, "firing alert") + (count == 1 ? " is" : " are") +
                             " unattended: nobody has answered, or the policy reaches nobody",
                         "The console's Alerts page and GET /api/v1/alerts list them. Acknowledge "
                         "each, and repair its route"}));
  }
  const bool has_unrouted_alert = call.watch.has_unrouted_alert();
  if (const alerts::AlertConfig* config = call.watch.config()) {
    alerts::review_routes(report->steps, report->config.emplace(*config), report->setup,
                          has_unrouted_alert, findings);
  }
  review_references(report->steps, report->setup.reader(), findings);
  review(report->steps, report->setup, findings);
  report->body["warnings"] = nlohmann::json::array();
  report->steps.for_each([&findings] { return findings; },
                         std::bind_front(&WarningsReport::add, report.get()));
  SetupReport::send(report, kReviews, respond);
}

}  // namespace slack::paging
