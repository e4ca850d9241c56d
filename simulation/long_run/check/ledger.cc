#include "simulation/long_run/check/ledger.h"

#include <algorithm>
#include <array>

#include "simulation/long_run/story/calendar.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"

namespace simulation::long_run {
namespace {

constexpr std::size_t kAnswersKept = 20;
constexpr std::chrono::hours kEventRecursAfter{6};
constexpr std::chrono::minutes kMessageDelayMax{20};  // By a cap on texts and calls.

const nlohmann::json& heartbeat_in(const nlohmann::json& file, const std::string& name) {
  return slack::child(slack::child(file, "heartbeats"), name);
}

// Only the time on the job's days counts.
Time expected_at(const nlohmann::json& heartbeat, Time beat) {
  Duration left = duration_at(heartbeat, "every");
  if (!heartbeat.contains("days")) return beat + left;
  for (Time at = beat;;) {
    const Time local = at + zone_offset(heartbeat.value("zone", "UTC"), wall_time(at)).value();
    const auto day = std::chrono::floor<std::chrono::days>(local);
    const Duration span = std::min<Duration>(day + 24h - local, 1h);
    if (std::ranges::contains(heartbeat["days"],
                              nlohmann::json(slack::weekday_text(std::chrono::Monday + day)))) {
      if (left <= span) return at + left;
      left -= span;
    }
    at += span;
  }
}

bool is_closed_since_report(const AlertFacts& alert) {
  return std::ranges::any_of(alert.answers, [&](const GivenAnswer& one) {
    return one.kind == GivenAnswer::Kind::kClosure && one.at >= alert.reported_at;
  });
}

}  // namespace

bool Hearers::has_heard() const { return has_any || !std::ranges::includes(failed, in_slack); }

Ledger::Ledger(const Story& told) : story(told) {
  for (const auto& [name, problem] : story.problems) {
    const Sender& sender = story.sender_of(name);
    const auto shares_key = [&, &own = problem](const auto& other) {
      return other.second.key == own.key && other.second.sender != own.sender &&
             story.sender_of(other.first).service == sender.service;
    };
    AlertFacts& alert = known.alerts[name];
    alert.kind = kind_of(sender.format);
    if (std::ranges::any_of(story.problems, shares_key))
      alert.first_suspect = Promise::kAlertKeepsItsIdentity;
  }
}

// A firing alert that the rules no longer give to anyone stays with its service.
Route Ledger::route_at(const AlertFacts& alert, Time began) const {
  Route route = intent.route(alert.labels, alert.bound_service, began);
  const bool is_orphan = route.policies.empty() && route.service.empty();
  return is_orphan && !alert.last_service.empty()
             ? intent.route(alert.labels, alert.last_service, began)
             : route;
}

void Ledger::route(AlertFacts& alert, Time at) const {
  alert.route = route_at(alert, alert.routed_at);
  alert.route_now = alert.route.has_hours ? route_at(alert, at) : alert.route;
  for (const std::string& policy : alert.route.policies) {
    if (!alert.policies.insert(policy).second) continue;
    for (GivenAnswer& answer : alert.answers)
      answer.is_for_all_policies &= answer.kind == GivenAnswer::Kind::kClosure;
  }
  alert.version.rank = alert.route.rank;
  alert.version.highest = std::min(alert.version.highest, alert.route.rank);
  alert.version.is_urgent = alert.route.rings();
  if (alert.route.rings()) alert.urgent_at = at;
}

// A gap of about that length allows both a ring and silence.
void Ledger::note_gap(AlertFacts& alert, Time at) const {
  const Duration gap = at - alert.reported_at;
  if (alert.kind != Kind::kEvents || !alert.is_firing || gap < kEventRecursAfter - 1min) return;
  if (gap > kEventRecursAfter + 1min) alert.recurred_at = at;
  alert.touched_at = at;
  for (GivenAnswer& answer : alert.answers)
    answer.is_sure &= answer.kind != GivenAnswer::Kind::kAcknowledgement;
}

void Ledger::note_round(const std::string& problem, Time at) {
  AlertFacts& alert = known.alerts.at(problem);
  const Duration pause = extremes.wait_max + extremes.after_max + kMessageDelayMax;
  const Time quiet_since = std::max(std::exchange(alert.last_tried_at, at), impaired_until);
  if (!alert.is_firing || !alert.route.has_hours) return;
  const Route now = route_at(alert, at);
  const Route earlier = route_at(alert, at - pause);
  if (at > quiet_since + pause && !alert.is_steered && now.policies == earlier.policies &&
      now.rings() && alert.route.rings()) {
    if (alert.policies == alert.route.policies) alert.policies.clear();
    alert.possible_policies.clear();
    alert.routed_at = at;
    return route(alert, at);
  }
  for (const Route* other : {&now, &earlier}) {
    if (other->policies != alert.route.policies)
      alert.possible_policies.insert(other->policies.begin(), other->policies.end());
  }
}

// The other alert can itself have waited for one interval.
void Ledger::queue_behind_group(AlertFacts& alert, Time at) const {
  const Duration interval = alert.route.group_interval;
  for (const auto& [name, other] : known.alerts) {
    if (&other != &alert && other.route.group == alert.route.group && other.fired_at < at &&
        at < other.fired_at + 2 * interval)
      alert.behind_group_until = at + interval;
  }
}

void Ledger::begin_firing(AlertFacts& alert, bool is_rise, Time at) {
  ++alert.version.firing;
  alert.first_told_at.reset();
  alert.hearers = {};
  alert.repeats = 0;
  alert.fired_at = alert.may_fire_since = alert.routed_at = at;
  if (!alert.is_firing || !is_rise || !alert.route.rings()) alert.urgent_since = at;
  alert.pause = alert.is_firing ? Duration() : at - alert.ended_at;
  if (alert.pause <= kResumePauseMax) alert.touched_at = at;
  // A severity that falls and soon returns is a flap too.
  if (is_rise && at <= alert.fell_at + kFlapPauseMax) ++alert.flaps;
  if (is_rise) return;
  ++alert.version.failure;
  const bool is_flap = !alert.is_firing && alert.pause <= kFlapPauseMax;
  alert.flaps = is_flap ? alert.flaps + 1 : 0;
  alert.version.series += is_flap ? 0 : 1;
  alert.version.highest = Rank::kFourth;
  if (alert.pause <= kResumePauseMax) return;
  alert.policies.clear();
  alert.possible_policies.clear();
  alert.is_steered = alert.was_ever_urgent = false;
}

// The sender reports the group's problems as one alert, which has one escalation.
void Ledger::join_group(const std::string& problem, Time at) {
  AlertFacts& alert = known.alerts.at(problem);
  for (auto& [name, other] : known.alerts) {
    if (story.subject_of(name) != story.subject_of(problem)) continue;
    other.group_flaps = alert.flaps == 0 ? 0 : std::max(other.group_flaps, alert.flaps);
    if (!other.is_firing) continue;
    alert.touched_at = other.touched_at = at;
    // The page for the new problem goes on if that recovers, and then rings for the others.
    for (GivenAnswer& answer : other.answers) answer.is_sure &= &other == &alert;
  }
}

void Ledger::report(const std::string& problem, const std::string& severity,
                    const std::string& bound_service, bool is_dated_anew, Time at) {
  AlertFacts& alert = known.alerts.at(problem);
  slack::Labels labels = story.problems.at(problem).labels;
  if (!severity.empty()) labels.emplace("severity", severity);
  if (story.sender_of(problem).format == Format::kOpsgenie)
    labels.emplace("integration", "opsgenie");
  if (story.sender_of(problem).format == Format::kHeartbeat) {
    const auto& entry = heartbeat_in(intent.file(), story.subject_of(problem));
    for (const auto& label : slack::child(entry, "labels").items())
      labels.emplace(label.key(), slack::string_at(entry["labels"], label.key()));
  }
  const Route next = intent.route(labels, bound_service, alert.is_firing ? alert.routed_at : at);
  if (next.silenced_by == "ignore") return;
  const bool is_on_time =
      std::chrono::abs(at - alert.reported_at - story.sender_of(problem).repeat) < 5s;
  alert.repeats = is_on_time && labels == alert.labels ? alert.repeats + 1 : 0;
  if (alert.is_firing && next.rank > alert.route.rank) alert.fell_at = at;
  if (!alert.is_firing || is_dated_anew) {
    begin_firing(alert, false, at);
    if (story.sender_of(problem).format == Format::kAlertmanagerToPagerDuty)
      join_group(problem, at);
  } else if (next.rank <
                 (alert.route.rank == Rank::kUnknown ? alert.version.highest : alert.route.rank) ||
             (next.rings() && !alert.route.rings())) {
    begin_firing(alert, true, at);
  } else if (labels != alert.labels || alert.may_have_expired || alert.was_dropped) {
    alert.touched_at = at;
  }
  note_gap(alert, at);
  if (alert.may_have_expired) {
    for (GivenAnswer& answer : alert.answers) answer.is_sure = false;
    for (auto& [responder, told] : alert.told) told.is_alone = false;
  }
  // Muster may have kept it open for those whom it has just tried.
  if (alert.may_have_expired &&
      at >= std::max(alert.last_told_at, alert.last_tried_at) + alert.route.close_after)
    alert.first_told_at.reset();
  const bool was_closed = is_closed_since_report(alert);
  // Its delay begins again.
  if (alert.may_have_expired || was_closed)
    alert.fired_at = alert.routed_at = alert.urgent_since = alert.touched_at = at;
  if (was_closed) alert.may_fire_since = at;
  if (alert.was_dropped) alert.routed_at = at;
  // Unlike the end of an incident, closing the alert itself ends it.
  const bool has_ended = !alert.is_firing || (was_closed && alert.answers.back().incident.empty());
  if (has_ended || !next.service.empty()) alert.last_service = next.service;
  alert.is_firing = true;
  alert.may_have_expired = alert.may_have_expired_unheard = alert.was_dropped = false;
  alert.group_ended_at.reset();
  alert.labels = std::move(labels);
  alert.bound_service = bound_service;
  alert.reported_at = at;
  route(alert, at);
  alert.was_muted = !alert.route.rings();
  alert.was_ever_urgent |= alert.route.rings();
  if (alert.fired_at == at) queue_behind_group(alert, at);
}

void Ledger::resolve(const std::string& problem, Time at) {
  AlertFacts& alert = known.alerts.at(problem);
  if (std::exchange(alert.is_firing, false)) alert.ended_at = at;
}

// Muster itself is the sender, and knows at all times that the beat is missing.
void Ledger::report_if_missing(const std::string& problem, Time now) {
  AlertFacts& alert = known.alerts.at(problem);
  const nlohmann::json& entry = heartbeat_in(intent.file(), story.subject_of(problem));
  if (entry.is_null()) return resolve(problem, now);
  if (alert.is_firing) {
    // Its delay begins again, as after any report of a closed alert.
    if (is_closed_since_report(alert)) alert.fired_at = alert.answers.back().at;
    alert.reported_at = now;
    return;
  }
  const Duration every = duration_at(entry, "every");
  const Duration grace = duration_at(entry, "grace", std::max<Duration>(1min, every / 10));
  if (now + 1s < alert.beat_at + every + grace) return;
  const Time due = expected_at(entry, alert.beat_at) + grace;
  if (due <= now + 1s)
    report(problem, entry.value("severity", "error"), entry.value("service", ""), false, due);
}

void Ledger::advance(Time now) {
  for (auto& [problem, alert] : known.alerts) {
    if (alert.beat_at >= 0s) report_if_missing(problem, now);
    if (!alert.is_firing) continue;
    if (alert.route.rings()) alert.urgent_at = now;
    if (alert.route.has_hours) alert.route_now = route_at(alert, now);
    // No message shows that a round has taken the route of this hour, if that reaches nobody.
    for (const Duration limit : {alert.route.close_after, alert.route_now.close_after})
      alert.may_have_expired |= limit > 0s && now >= alert.reported_at + limit;
    alert.may_have_expired_unheard |= alert.may_have_expired && !alert.route.rings();
  }
}

std::vector<std::string> Ledger::note_message(const Message& message, const std::string& recipient,
                                              std::vector<std::string> named) {
  // A title counts the alerts that no longer ring, and only the lines below it name them.
  const bool has_only_title = message.provider == "sms" || message.provider == "voice";
  const bool is_vague =
      counts_others(message.text) ||
      (has_only_title && message.text.contains(" alerts)") && message.text.contains(" of "));
  const bool is_alone = !is_vague && have_one_subject(named);
  for (const auto& [problem, alert] : known.alerts) {
    if (is_vague && alert.is_firing && !std::ranges::contains(named, problem))
      named.push_back(problem);
  }
  if (recipient.empty()) return named;
  for (const std::string& problem : named) {
    AlertFacts& alert = known.alerts.at(problem);
    if (message.result != Message::Result::kDelivered) {
      alert.hearers.failed.insert(recipient);
      continue;
    }
    Told& told = alert.told[recipient];
    if (told.version.series != alert.version.series) told.links.clear();
    if (!message.link.empty() || told.version.firing != alert.version.firing)
      told.link = told.links.emplace_back(message.link);
    told.version = alert.version;
    told.is_alone = is_alone;
    if (is_notice_for(recipient, message)) continue;
    alert.first_told_at = alert.first_told_at.value_or(message.at);
    alert.last_told_at = message.at;
    alert.hearers.has_any |= message.provider != "slack";
    alert.hearers.in_slack.insert(recipient);
  }
  return named;
}

void Ledger::add_answer(const std::string& problem, GivenAnswer answer) {
  AlertFacts& alert = known.alerts.at(problem);

  if (answer.is_sure && alert.covers_all_policies(answer) &&
      answer.kind == GivenAnswer::Kind::kSnooze) {
    std::erase_if(alert.answers, [](const GivenAnswer& one) {
      return one.kind == GivenAnswer::Kind::kAcknowledgement;
    });
  }
  for (GivenAnswer& earlier : alert.answers) earlier.is_sure = false;
  if (answer.kind == GivenAnswer::Kind::kClosure) {
    for (auto& [responder, told] : alert.told) told.is_alone = false;
  }
  if (alert.answers.size() == kAnswersKept) alert.answers.erase(alert.answers.begin());
  alert.touched_at = answer.worked_at = answer.at;
  answer.had_timeout = std::ranges::all_of(alert.policies, [&](const std::string& name) {
    return staff.policy(name) != nullptr && staff.policy(name)->ack_timeout > 0s;
  });
  alert.answers.push_back(std::move(answer));
}

void Ledger::unsettle(const std::string& problem, Time at) {
  AlertFacts& alert = known.alerts.at(problem);
  for (GivenAnswer& answer : alert.answers) answer.is_sure = false;
  alert.is_steered = true;
  alert.touched_at = at;
}

void Ledger::rename(const std::string& from, const std::string& to) {
  known.present_names[from] = to;
  for (auto& [former, name] : known.present_names) {
    if (name == from) name = to;
  }
  for (Cover& cover : known.covers) {
    if (cover.schedule == from) cover.schedule = to;
  }
  for (auto& [problem, alert] : known.alerts) {
    if (alert.policies.erase(from) > 0) alert.policies.insert(to);
    if (alert.possible_policies.erase(from) > 0) alert.possible_policies.insert(to);
  }
}

void Ledger::configure(const nlohmann::json& file, Time at) {
  const nlohmann::json before = intent.file();
  intent = Intent(file, known.present_names);
  staff = Staff(file);
  extremes.include(staff);
  extremes.ack_timeout_min = std::min(extremes.ack_timeout_min, intent.ack_timeout);
  changed_at = at;
  for (auto& [problem, alert] : known.alerts) {
    if (story.sender_of(problem).format == Format::kHeartbeat) {
      const nlohmann::json& entry = heartbeat_in(file, story.subject_of(problem));
      if (entry != heartbeat_in(before, story.subject_of(problem))) alert.beat_at = at;
      alert.bound_service = slack::string_at(entry, "service");
    }
    if (alert.is_firing) route(alert, at);
  }
}

std::vector<std::string> Ledger::problems_in(const std::string& text) const {
  std::vector<std::string> found;
  for (const auto& [name, problem] : story.problems) {
    if (text.contains(story.subject_of(name))) found.push_back(name);
  }
  return found;
}

bool Ledger::have_one_subject(const std::vector<std::string>& problems) const {
  return std::ranges::all_of(problems, [&](const std::string& one) {
    return story.subject_of(one) == story.subject_of(problems.front());
  });
}

// The service follows the severity. A text has only the first title of a bundle.
bool is_self_page(const Message& message) {
  constexpr std::array kMarks{" Muster: ",
                              "Pages could not be delivered",
                              "Nobody can be paged for",
                              "Pages do not reach",
                              "Muster cannot",
                              "`muster doctor`",
                              "Muster was down from"};
  return message.provider != kAnnouncement &&
         std::ranges::any_of(kMarks, [&](const char* mark) { return message.text.contains(mark); });
}

bool is_notice_for(const std::string& recipient, const Message& message) {
  return message.provider == kAnnouncement ||
         (recipient.starts_with("room/") && message.link.empty());
}

bool counts_others(const std::string& text) {
  for (const char* words : {" more", " pages, starting with"}) {
    for (std::size_t at = 0; (at = text.find(words, at + 1)) != std::string::npos;) {
      if (slack::is_digit(text[at - 1])) return true;
    }
  }
  return false;
}

}  // namespace simulation::long_run
