// How each product's API shows a Plan.
#include <array>

#include "tests/node/migrate/fake_api.h"

namespace tests::migrate {
namespace {

std::string utc_text(absl::Time time) {
  return absl::FormatTime("%Y-%m-%dT%H:%M:%SZ", time, absl::UTCTimeZone());
}

json instant_text(const Plan& plan, std::optional<Civil> time) {
  return time ? json(absl::FormatTime(absl::RFC3339_sec, plan.instant(*time), plan.rules()))
              : json();
}

json naive_text(std::optional<Civil> time) {
  return time ? json(absl::FormatCivilTime(absl::CivilSecond(*time))) : json();
}

const char* day_name(int day, bool is_short) {
  constexpr std::array kLong{"sunday",   "monday", "tuesday", "wednesday",
                             "thursday", "friday", "saturday"};
  constexpr std::array kShort{"SU", "MO", "TU", "WE", "TH", "FR", "SA"};
  return (is_short ? kShort : kLong).at(static_cast<std::size_t>(day % 7));
}

std::pair<std::string, int> frequency_of(const Rota& rota) {
  const int hours = rota.turn_hours;
  if (hours % 168 == 0) return {"weekly", hours / 168};
  return hours % 24 == 0 ? std::pair("daily", hours / 24) : std::pair("hourly", hours);
}

// Calls `row` for each unbroken time of each person.
json rendered(
    const Plan& plan, absl::Time from, absl::Time to, absl::Duration step,
    const std::function<json(const std::string&, const std::string&, const std::string&)>& row) {
  json rows = json::array();
  std::map<std::string, absl::Time> since;
  for (absl::Time time = from; time <= to; time += step) {
    const Ids people = time < to ? plan.on_call(time) : Ids();
    for (const std::string& id : people) since.try_emplace(id, time);
    std::erase_if(since, [&](const auto& one) {
      if (!people.contains(one.first))
        rows.push_back(row(utc_text(one.second), utc_text(time), one.first));
      return !people.contains(one.first);
    });
  }
  return rows;
}

// Restrictions are in the zone of the request, which is by default UTC.
json layer_json(const Plan& plan, const Rota& rota, bool is_own_zone) {
  json layer{{"start", instant_text(plan, rota.from.value_or(rota.anchor))},
             {"end", instant_text(plan, rota.until)},
             {"rotation_virtual_start", instant_text(plan, rota.anchor)},
             {"rotation_turn_length_seconds", rota.turn_hours * 3600}};
  for (const Ids& turn : rota.people) layer["users"].push_back({{"user", {{"id", *turn.begin()}}}});
  for (const Window& window : rota.windows) {
    const int offset = is_own_zone ? 0 : plan.rules().At(plan.instant(rota.anchor)).offset;
    json one{{"type", window.day == 0 ? "daily_restriction" : "weekly_restriction"},
             {"start_time_of_day",
              utc_text(absl::FromUnixSeconds(window.from_minute * 60L - offset)).substr(11, 8)},
             {"duration_seconds", window.minutes * 60}};
    if (window.day != 0) one["start_day_of_week"] = window.day;
    layer["restrictions"].push_back(one);
  }
  return layer;
}

void add_layered(FakeApi& api, const std::string& id, const Plan& plan) {
  const json item{{"id", id}, {"name", id}, {"time_zone", plan.zone}};
  api.lists["/schedules"].push_back(item);
  api.computed["/schedules/" + id] = [=, &api](const Query& query) -> json {
    json schedule = item;
    for (const Rota& rota : plan.rotas)
      schedule["schedule_layers"].push_back(layer_json(
          plan, rota, query.contains("time_zone") && query.at("time_zone") == plan.zone));
    schedule["final_schedule"]["rendered_schedule_entries"] =
        rendered(plan, parse_time(query.at("since")), parse_time(query.at("until")), api.step,
                 [](auto start, auto end, auto who) {
                   return json{{"start", start}, {"end", end}, {"user", {{"id", who}}}};
                 });
    return {{"schedule", schedule}};
  };
  for (const Change& one : plan.changes) {
    api.lists["/schedules/" + id + "/overrides"].push_back(
        {{"start", utc_text(one.start)}, {"end", utc_text(one.end)}, {"user", {{"id", one.who}}}});
  }
}

json member_json(const std::string& id) {
  return id.empty() ? json{{"type", "empty_member"}}
                    : json{{"type", "user_member"}, {"user_id", id}};
}

json event_json(const Plan& plan, const Rota& rota) {
  auto [frequency, interval] = frequency_of(rota);
  for (char& c : frequency) c = static_cast<char>(c - 'a' + 'A');
  std::string rule = "RRULE:FREQ=" + frequency + ";INTERVAL=" + std::to_string(interval);
  for (const int day : rota.days)
    rule.append(day == *rota.days.begin() ? ";BYDAY=" : ",").append(day_name(day, true));
  json strategy{{"type", "rotating_member_assignment_strategy"},
                {"shifts_per_member", rota.shifts_per_member}};
  for (const Ids& turn : rota.people)
    strategy["members"].push_back(member_json(turn.empty() ? "" : *turn.begin()));
  return {
      {"start_time", {{"date_time", instant_text(plan, rota.anchor)}, {"time_zone", plan.zone}}},
      {"end_time",
       {{"date_time", instant_text(plan, rota.anchor + rota.shift_minutes)},
        {"time_zone", plan.zone}}},
      {"effective_since", instant_text(plan, rota.from.value_or(rota.anchor))},
      {"effective_until", instant_text(plan, rota.until)},
      {"recurrence", {rule}},
      {"assignment_strategy", strategy}};
}

void add_shift_based(FakeApi& api, const std::string& id, const Plan& plan) {
  api.lists["/v3/schedules"].push_back({{"id", id}, {"summary", id}});
  api.computed["/v3/schedules/" + id] = [=, &api](const Query& query) -> json {
    json schedule{{"id", id}, {"name", id}, {"time_zone", plan.zone}, {"rotations", json::array()}};
    for (const Rota& rota : plan.rotas) {
      const std::string rotation = 'R' + std::to_string(schedule["rotations"].size());
      schedule["rotations"].push_back(
          {{"id", rotation}, {"events", json::array({event_json(plan, rota)})}});
    }
    if (!query.contains("include[]")) return {{"schedule", schedule}};
    schedule["final_schedule"]["computed_shift_assignments"] = rendered(
        plan, parse_time(query.at("since")), parse_time(query.at("until")), api.step,
        [](auto start, auto end, auto who) {
          return json{{"start_time", start}, {"end_time", end}, {"member", member_json(who)}};
        });
    return {{"schedule", schedule}};
  };
  for (const Change& one : plan.changes) {
    api.lists["/v3/schedules/" + id + "/overrides"].push_back(
        {{"rotation_id", 'R' + std::to_string(one.rota.value_or(0))},
         {"start_time", utc_text(one.start)},
         {"end_time", utc_text(one.end)},
         {"overridden_member", member_json(one.replaced)},
         {"overriding_member", member_json(one.who)}});
  }
}

json rotation_json(const Plan& plan, const Rota& rota, std::size_t index) {
  const auto [type, length] = frequency_of(rota);
  json rotation{{"id", 'R' + std::to_string(index)},
                {"name", "Rota"},
                {"type", type},
                {"length", length},
                {"startDate", instant_text(plan, rota.anchor)},
                {"endDate", instant_text(plan, rota.until)}};
  for (const Ids& turn : rota.people)
    rotation["participants"].push_back(
        turn.empty() ? json{{"type", "none"}} : json{{"type", "user"}, {"id", *turn.begin()}});
  for (const Window& window : rota.windows) {
    const int end = window.from_minute + window.minutes;
    json one{{"startHour", window.from_minute / 60},
             {"startMin", window.from_minute % 60},
             {"endHour", end / 60 % 24},
             {"endMin", end % 60}};
    if (window.day == 0) {
      rotation["timeRestriction"] = {{"type", "time-of-day"}, {"restriction", one}};
      continue;
    }
    one.update({{"startDay", day_name(window.day, false)},
                {"endDay", day_name(window.day + end / 1440, false)}});
    rotation["timeRestriction"]["type"] = "weekday-and-time-of-day";
    rotation["timeRestriction"]["restrictions"].push_back(one);
  }
  return rotation;
}

void add_rotations(FakeApi& api, const std::string& id, const Plan& plan) {
  json schedule{{"id", id}, {"name", id}, {"timezone", plan.zone}, {"enabled", true}};
  for (std::size_t i = 0; i < plan.rotas.size(); ++i)
    schedule["rotations"].push_back(rotation_json(plan, plan.rotas[i], i));
  api.lists["/v2/schedules"].push_back(schedule);
  api.computed["/v2/schedules/" + id + "/timeline"] = [=, &api](const Query& query) -> json {
    const absl::CivilDay first = absl::ToCivilDay(parse_time(query.at("date")), plan.rules());
    const int days = std::stoi(query.at("interval")) * (query.at("intervalUnit") == "days" ? 1 : 7);
    const absl::Time from = plan.instant(first);
    const absl::Time to = plan.instant(first + days);
    const json periods = rendered(plan, from, to, api.step, [](auto start, auto end, auto who) {
      return json{
          {"startDate", start}, {"endDate", end}, {"recipient", {{"type", "user"}, {"id", who}}}};
    });
    const json rotations = json::array({json{{"periods", periods}}, json{{"name", "Idle"}}});
    return {{"data",
             {{"startDate", utc_text(from)},
              {"endDate", utc_text(to)},
              {"finalTimeline", {{"rotations", rotations}}}}}};
  };
  for (const Change& one : plan.changes) {
    json item{{"startDate", utc_text(one.start)}, {"endDate", utc_text(one.end)}};
    item[one.replaced.empty() ? "user" : "toUser"] = {{"type", "user"}, {"id", one.who}};
    if (!one.replaced.empty()) item["fromUser"]["id"] = one.replaced;
    if (one.rota) item["rotations"].push_back({{"id", 'R' + std::to_string(*one.rota)}});
    api.lists[one.replaced.empty() ? "/v2/schedules/" + id + "/overrides" : "/v2/forwarding-rules"]
        .push_back(item);
  }
}

void add_shifts(FakeApi& api, const std::string& id, const Plan& plan) {
  api.lists["/api/v1/schedules"].push_back({{"id", id},
                                            {"name", id},
                                            {"type", plan.kind == Kind::kWeb ? "web" : "calendar"},
                                            {"time_zone", plan.zone}});
  json& shifts = api.lists["/api/v1/on_call_shifts"];
  for (const Rota& rota : plan.rotas) {
    const auto [frequency, interval] = frequency_of(rota);
    json shift{{"schedule", id},
               {"type", "rolling_users"},
               {"level", rota.level},
               {"time_zone", nullptr},
               {"start", naive_text(rota.anchor)},
               {"duration", rota.shift_minutes * 60},
               {"rotation_start", naive_text(rota.from.value_or(rota.anchor))},
               {"until", naive_text(rota.until)},
               {"frequency", frequency},
               {"interval", interval},
               {"week_start", "MO"},
               {"rolling_users", rota.people},
               {"start_rotation_from_user_index", rota.first_index}};
    for (const int day : rota.days) shift["by_day"].push_back(day_name(day, true));
    shifts.push_back(shift);
  }
  for (const Change& one : plan.changes) {
    const Civil start = absl::ToCivilMinute(one.start, plan.rules());
    if (one.replaced.empty()) {
      shifts.push_back({{"schedule", id},
                        {"type", "override"},
                        {"start", naive_text(start)},
                        {"users", {one.who}},
                        {"duration", (absl::ToCivilMinute(one.end, plan.rules()) - start) * 60}});
    } else {
      api.lists["/api/v1/shift_swaps"].push_back({{"schedule", id},
                                                  {"status", "taken"},
                                                  {"swap_start", utc_text(one.start)},
                                                  {"swap_end", utc_text(one.end)},
                                                  {"beneficiary", one.replaced},
                                                  {"benefactor", one.who}});
    }
  }
  api.computed["/api/v1/schedules/" + id + "/final_shifts"] = [=, &api](const Query& query) {
    const absl::Time from = parse_time(query.at("start_date"));
    const absl::Time to = parse_time(query.at("end_date"));
    if (to - from > absl::Hours(365 * 24)) return json();
    return rendered(plan, from, to, api.step, [](auto start, auto end, auto who) {
      return json{{"shift_start", start}, {"shift_end", end}, {"user_pk", who}};
    });
  };
}

}  // namespace

void FakeApi::add_schedule(const std::string& id, const Plan& plan) {
  constexpr std::array kAdders{add_layered, add_shift_based, add_rotations, add_shifts, add_shifts};
  kAdders.at(static_cast<std::size_t>(plan.kind))(*this, id, plan);
}

}  // namespace tests::migrate
