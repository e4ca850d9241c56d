#include "simulation/long_run/check/ledger.h"

#include <algorithm>
#include <array>
#include <functional>

#include "simulation/long_run/story/calendar.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"

namespace simulation::long_run {
namespace {

constexpr std::size_t kHoldsKept = 20;
constexpr std::chrono::hours kEventRecursAfter{3};
constexpr std::chrono::days kFailsAnewAfter{2};
constexpr std::chrono::minutes kMemberIsRecentFor{30};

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
  return std::ranges::any_of(alert.holds, [&](const Hold& one) {
    return one.kind == Hold::Kind::kClosure && one.at >= alert.reported_at;
  });
}

void end_acknowledgements(AlertFacts& alert) {
  std::erase_if(alert.holds, std::mem_fn(&Hold::acknowledges));
}

// For an event that may or may not have ended the holds.
void doubt_holds(AlertFacts& alert, Time at) {
  for (Hold& hold : alert.holds) hold.is_sure = false;
  alert.former_holder.clear();
  alert.touched_at = at;
}

// For a firing, a return and a rise.
void begin_firing(AlertFacts& alert, Time at) {
  end_acknowledgements(alert);
  ++alert.version.firing;
  alert.first_told_at.reset();
  alert.hearers = {};
  alert.repeats = 0;
  alert.fired_at = alert.routed_at = alert.first_step_since = at;
}

void begin_series(AlertFacts& alert) {
  ++alert.version.series;
  std::erase_if(alert.holds, std::mem_fn(&Hold::is_about_firing));
  alert.policies.clear();
  alert.possible_policies.clear();
  alert.holders.clear();
  alert.is_steered = alert.is_passed_on = alert.was_ever_urgent = false;
}

}  // namespace

bool Hearers::has_heard() const { return has_any || !std::ranges::includes(failed, in_slack); }

Ledger::Ledger(const Story& told) : story(told) {
  for (const auto& [name, problem] : story.problems)
    known.alerts[name].kind = kind_of(story.sender_of(name).format);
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
  alert.policies.insert(alert.route.policies.begin(), alert.route.policies.end());
  const Rank rank = alert.route.rank;
  alert.version.rank = rank == Rank::kUnknown ? std::min(alert.version.rank, rank) : rank;
  alert.version.is_urgent = alert.route.rings();
  alert.peak = std::min(alert.peak, rank);
  if (alert.route.rings()) alert.urgent_at = at;
}

void Ledger::note_attempt(const Message& message) {
  used_at_[message.contact()] = message.at;
  if (message.result != Message::Result::kDelivered) failed_at = message.at;
}

bool Ledger::may_be_capped(const Contact& contact, Time since) const {
  const auto used = used_at_.find(contact.key());
  return contact.has_cap() && used != used_at_.end() && since < used->second + kCapPeriod;
}

void Ledger::note_round(const std::string& problem, Time at, Time duties_changed_at) {
  AlertFacts& alert = known.alerts.at(problem);
  const Duration pause = extremes.wait_max + extremes.after_max + kMessageDelayMax;
  const Time quiet_since = std::max(std::exchange(alert.last_tried_at, at), impaired_until);
  if (!alert.is_firing || !alert.route.has_hours) return;
  const Route now = route_at(alert, at);
  const Route earlier = route_at(alert, at - pause);
  if (at > std::max(quiet_since, duties_changed_at) + pause && !alert.is_steered &&
      now.policies == earlier.policies && now.rings() && alert.route.rings()) {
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

Time Ledger::earliest_end_of(const Hold& hold) const {
  return std::min(hold.at + (hold.acknowledges() ? extremes.ack_timeout_min : hold.length),
                  staff.leaves_at(hold.who));
}

// Rule 5.
void Ledger::note_rise(AlertFacts& alert, const Route& next, Time at) const {
  const auto is_exceeded = [&](const Hold& one) {
    return one.acknowledges() || (one.kind == Hold::Kind::kSnooze && next.rank < one.version.rank);
  };
  alert.former_holder.clear();
  for (const Hold& hold : alert.holds) {
    alert.holders.insert(hold.who);
    if (hold.is_sure && is_exceeded(hold) && at < earliest_end_of(hold) && alert.route.rings())
      alert.former_holder = hold.who;
  }
  std::erase_if(alert.holds, is_exceeded);
  if (!alert.route.rings()) ++alert.version.failure;
  if (next.rank < alert.peak) alert.chain_since = at;
  begin_firing(alert, at);
}

// Rules 5 to 7: what a report that takes the route `next` means for the holds and the chain.
void Ledger::note_change(AlertFacts& alert, const Route& next, bool is_dated_anew, Time at) const {
  if (!alert.is_firing || is_dated_anew || at > alert.reported_at + kFailsAnewAfter) {
    // Without a resolution, the earlier failure has ended with its last report.
    const Time ended_at = alert.is_firing ? alert.reported_at : alert.ended_at;
    alert.urgent_at = std::min(alert.urgent_at, ended_at);
    alert.follows_pause = !alert.is_firing;
    if (at > ended_at + kReturnWithin) begin_series(alert);
    ++alert.version.failure;
    alert.version.rank = Rank::kFourth;
    alert.former_holder.clear();
    if (next.rank < alert.peak) alert.chain_since = at;
    begin_firing(alert, at);
  } else if (next.rank < alert.version.rank || (next.rings() && !alert.route.rings())) {
    note_rise(alert, next, at);
  } else if (next.rank < alert.route.rank || alert.may_have_expired) {
    doubt_holds(alert, at);
  } else if (alert.route.is_urgent && !next.is_urgent) {
    end_acknowledgements(alert);
  } else if (alert.kind == Kind::kEvents && at >= alert.reported_at + kEventRecursAfter) {
    if (std::ranges::any_of(alert.holds, &Hold::acknowledges)) doubt_holds(alert, at);
    if (at > alert.reported_at + kEventRecursAfter + 1s) end_acknowledgements(alert);
  }
  if (alert.fired_at != at) return;
  if (at <= alert.urgent_at + kReturnWithin) {
    alert.touched_at = at;
    return;
  }
  // A snooze goes on while the alert is not urgent, but need not outlast a long time of that.
  for (Hold& hold : alert.holds) hold.is_sure &= !hold.is_about_firing();
  alert.urgent_since = alert.chain_since = at;
  alert.peak = next.rank;
}

// The sender reports the group's problems as one alert, which has one chain.
void Ledger::join_group(const std::string& problem, Time at) {
  AlertFacts& alert = known.alerts.at(problem);
  for (auto& [name, other] : known.alerts) {
    if (story.subject_of(name) != story.subject_of(problem) || name == problem ||
        (!other.is_firing && at > other.ended_at + kReturnWithin))
      continue;
    alert.chain_since = std::min(alert.chain_since, other.chain_since);
    alert.is_steered |= other.is_steered;
    alert.is_passed_on |= other.is_passed_on;
    alert.holders.insert(other.holders.begin(), other.holders.end());
    // A recent member that returns need not end the group's snooze.
    for (const Hold& hold : other.holds) {
      if (!hold.acknowledges() && at <= alert.ended_at + kMemberIsRecentFor &&
          !std::ranges::contains(alert.holds, hold.at, &Hold::at))
        alert.holds.push_back(hold);
    }
    doubt_holds(alert, at);
    doubt_holds(other, at);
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
  if (alert.is_firing && (labels != alert.labels || alert.was_dropped)) alert.touched_at = at;
  note_change(alert, next, is_dated_anew, at);
  if (alert.fired_at == at && story.sender_of(problem).format == Format::kAlertmanagerToPagerDuty)
    join_group(problem, at);
  if (alert.may_have_expired) {
    for (auto& [responder, told] : alert.told) told.is_alone = false;
  }
  // Muster may have kept it open for those whom it has just tried, or because it was down.
  const Time open_until =
      std::max(alert.last_told_at, alert.last_tried_at) + alert.route.close_after;
  const bool was_down = closes_nothing.first < alert.reported_at + alert.route.close_after &&
                        at < closes_nothing.second;
  if (alert.may_have_expired && at >= open_until && !was_down) alert.first_told_at.reset();
  const bool was_closed = is_closed_since_report(alert);
  // Its delay begins again.
  if (alert.may_have_expired || was_closed)
    alert.fired_at = alert.routed_at = alert.touched_at = at;
  if (alert.was_dropped) alert.routed_at = at;
  // Unlike the end of an incident, closing the alert itself ends it.
  const bool has_ended = !alert.is_firing || (was_closed && alert.holds.back().incident.empty());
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
    if (is_closed_since_report(alert)) alert.fired_at = alert.holds.back().at;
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

// Rule 4.
void Ledger::add_hold(const std::string& problem, Hold hold) {
  AlertFacts& alert = known.alerts.at(problem);
  const Version& seen = hold.version;
  if (hold.acknowledges() && seen.failure != alert.version.failure) return;
  if (hold.kind == Hold::Kind::kSnooze && seen.series != alert.version.series) return;
  const bool decides = hold.is_sure && alert.covers_all_policies(hold) && hold.is_about_firing();
  if (decides) {
    std::erase_if(alert.holds, std::mem_fn(&Hold::is_about_firing));
    alert.chain_since = alert.first_step_since = hold.at;
    alert.is_steered = alert.is_passed_on;
  }
  doubt_holds(alert, hold.at);
  if (decides && !hold.acknowledges()) alert.former_holder = hold.who;
  if (hold.kind == Hold::Kind::kSnooze) alert.holders.insert(hold.who);
  if (hold.kind == Hold::Kind::kClosure) {
    for (auto& [responder, told] : alert.told) told.is_alone = false;
  }
  if (alert.holds.size() >= kHoldsKept) {
    const auto is_repeated = [&](const Hold& one) {
      return std::ranges::any_of(alert.holds, [&](const Hold& later) {
        return later.at > one.at && later.who == one.who && later.kind == one.kind;
      });
    };
    const auto oldest = std::ranges::find_if(alert.holds, is_repeated);
    if (oldest != alert.holds.end()) alert.holds.erase(oldest);
  }
  hold.worked_at = hold.at;
  hold.had_timeout = std::ranges::all_of(alert.policies, [&](const std::string& name) {
    return staff.policy(name) != nullptr && staff.policy(name)->ack_timeout > 0s;
  });
  alert.holds.push_back(std::move(hold));
}

void Ledger::end_hold(const std::string& problem, const std::string& command, bool is_sure,
                      Time at) {
  AlertFacts& alert = known.alerts.at(problem);
  if (is_sure && alert.policies.size() <= 1) alert.holds.clear();
  doubt_holds(alert, at);
  alert.is_passed_on |= command != "unack" && command != "escalate";
  alert.is_steered |= command != "unack";
  if (command != "unack") alert.asked_at = at;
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
    if (!alert.is_firing) continue;
    const Version former = alert.version;
    route(alert, at);
    if (former.rank != alert.version.rank || former.is_urgent != alert.version.is_urgent) {
      for (const Hold& hold : alert.holds) alert.holders.insert(hold.who);
      doubt_holds(alert, at);
    }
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
