#include "slack/domain/alert/decide/hold.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "slack/base/ids/person_id.h"

namespace slack::alerts {
namespace {

// Reading a timeline is slow, and most incidents end within this part of the timeout.
constexpr int kPartsOfTimeout = 24;

// Whether the answer is about the present firing. Only an acknowledgement ends with a short pause.
bool is_about_firing(const AlertRecord& record, const RecordedAnswer& answer) {
  const AlertVersion& seen = answer.version;
  const ReportPattern& pattern = record.pattern();
  if (answer.acknowledges() && !crdt::injected(crdt::Bug::kAcknowledgementOutlivesResolution))
    return record.is_this_firing(seen) && (seen.is_quiet || seen.reported >= pattern.calmed_at);
  if (record.is_this_firing(seen)) return true;
  // A closure of its incident is the later answer.
  const std::optional<Closure>& closure = record.closure;
  if (seen.reported < pattern.widened ||
      (closure && !closure->is_void && answer.given.at < closure->at) ||
      crdt::injected(crdt::Bug::kSnoozeEndsWithFlap))
    return false;
  return record.is_this_episode(seen) || answer.given.kind == Answer::Kind::kCancel ||
         (answer.given.mutes() && crdt::injected(crdt::Bug::kSnoozeCoversLaterFiring));
}

// The timeout is that of the policy that was answered, or else that of the alert's own.
std::optional<std::chrono::seconds> policy_timeout(const Surroundings& around,
                                                   const RecordedAnswer& answer,
                                                   const std::string& policy) {
  const std::optional<oncall::Policy>& answered = around.policy(answer.target);
  if (const auto timeout = answered ? answered->ack_timeout : answer.timeout) return timeout;
  const std::optional<oncall::Policy>& own = around.policy(policy);
  return own ? own->ack_timeout : std::nullopt;
}

// While the holder is away, the people of step 1 get the reminder, the first time at once.
void remind(AlertCase& alert, const std::string& policy, Reminder reminder, crdt::WallTime since) {
  if (!alert.routing.is_urgent || !PersonId(reminder.holder).is_person()) return;
  const std::optional<crdt::WallTime> leaves = alert.around.goes_away(reminder.holder);
  std::set<std::string> people;
  if (leaves && alert.has_passed(*leaves)) people = alert.around.reach(policy).first_people();
  std::erase_if(people, [](const std::string& one) { return !PersonId(one).is_person(); });
  const bool is_replaced = !people.empty() && !people.contains(reminder.holder);
  if (!is_replaced) people = {reminder.holder};
  if (!alert.has_passed(reminder.at)) {
    if (!is_replaced) return;
    reminder.at = std::max(leaves.value(), since);
  }
  for (const PageEntry& entry : alert.record.pages) {
    if (entry.policy != policy) continue;
    reminder.incident = entry.incident;
    reminder.page = entry.page;
  }
  for (const std::string& person : people)
    alert.result.reminders.emplace_back(reminder).person = person;
}

// Returns when someone last showed that they have the alert in hand.
crdt::WallTime last_sign_of(const AlertCase& alert, const RecordedAnswer& answer,
                            std::chrono::seconds timeout) {
  const Surroundings& around = alert.around;
  const crdt::WallTime since = around.past(std::max(answer.given.at, answer.renewed_at));
  if (around.now < since + timeout / kPartsOfTimeout) return since;
  return around.past(around.worked_at(alert.record.current().incident, answer.given.by, since));
}

// Whether an edit has added the policy's timeout after the acknowledgement had lapsed. One that had
// been there would have ended it sooner.
bool is_added_too_late(const AlertCase& alert, const RecordedAnswer& answer,
                       std::chrono::seconds own_timeout) {
  const std::optional<std::chrono::seconds>& timeout = alert.around.config.safeguards.ack_timeout;
  return !answer.timeout && !answer.had_timeout && timeout && own_timeout < *timeout &&
         last_sign_of(alert, answer, *timeout) + *timeout <= alert.around.now;
}

// Returns nothing if the alert pages again. Many senders never resolve, and their old alerts must
// not ring every night, so only one that would have resolved the alert needs no further report.
std::optional<Silence> silence_after_lapse(AlertCase& alert, const Answer& given,
                                           crdt::WallTime lapsed) {
  const AlertRecord& record = alert.record;
  const SourceKind source = record.source_kind();
  if (std::max(record.reported(), record.pattern().arrived) >= lapsed ||
      (source == SourceKind::kOnce && !crdt::injected(crdt::Bug::kSingleReportGoesStale)))
    return std::nullopt;
  if (alert.has_sender_stopped()) return Silence{Silence::Reason::kStale};
  if (source == SourceKind::kRepeats) return Silence{Silence::Reason::kNextReport, given.by};
  return Silence{.reason = Silence::Reason::kStale, .follows_answer = true};
}

// A policy's timeout pages by itself. Without one, the acknowledgement *lapses*.
std::optional<Silence> silence_of_acknowledgement(AlertCase& alert, const RecordedAnswer& answer,
                                                  const std::string& policy) {
  constexpr crdt::WallTime kNever = crdt::WallTime::max();
  const AlertRecord& record = alert.record;
  const Answer& given = answer.given;
  if (alert.around.past(given.at) < alert.around.past(record.pattern().recurred))
    return std::nullopt;
  auto own_timeout = policy_timeout(alert.around, answer, policy);
  if (own_timeout && is_added_too_late(alert, answer, *own_timeout)) own_timeout.reset();
  auto timeout = alert.around.config.safeguards.ack_timeout;
  if (own_timeout || alert.routing.is_request) timeout.reset();
  const crdt::WallTime times_out =
      own_timeout ? alert.around.past(given.at) + *own_timeout : kNever;
  crdt::WallTime lapses = timeout ? last_sign_of(alert, answer, *timeout) + *timeout : kNever;
  const crdt::WallTime half_time =
      timeout ? lapses - std::chrono::milliseconds(*timeout) / 2 : kNever;
  if (const auto leaves = alert.around.leaves_at(given.by))
    lapses = std::min(lapses, std::max(*leaves, given.at));
  if (crdt::injected(crdt::Bug::kAcknowledgementNeverEnds)) lapses = kNever;

  const crdt::WallTime ends = std::min(times_out, lapses);
  if (ends == kNever) return Silence{Silence::Reason::kAcknowledged, given.by};
  if (!alert.has_passed(ends)) {
    if (timeout) alert.result.renewable_by.insert(given.by);
    if (timeout) remind(alert, policy, {given.by, half_time, ends, record.source_kind()}, given.at);
    return Silence{Silence::Reason::kAcknowledged, given.by, "", ends};
  }
  if (own_timeout && alert.has_passed(times_out) && !alert.has_sender_stopped())
    return std::nullopt;
  return silence_after_lapse(alert, given, lapses);
}

std::optional<Silence> silence_of_mute(AlertCase& alert, const RecordedAnswer& answer) {
  const Answer& given = answer.given;
  const bool has_closed = given.kind == Answer::Kind::kCancel && !answer.policy &&
                          !alert.record.end.closed_by.empty() &&
                          !alert.record.is_this_firing(answer.version);
  const auto reason = has_closed ? Silence::Reason::kClosed : Silence::Reason::kSnoozed;
  if (crdt::injected(crdt::Bug::kSnoozeNeverEnds)) return Silence{reason, given.by};
  crdt::WallTime until = alert.around.past(given.at) + given.duration;
  if (const auto leaves = has_closed ? std::nullopt : alert.around.leaves_at(given.by))
    until = std::min(until, *leaves);
  if (alert.has_passed(until)) return std::nullopt;
  return Silence{reason, given.by, "", until};
}

}  // namespace

Standing standing_of(const AlertRecord& record, const Routing& routing, const Settings& settings,
                     const std::string& policy) {
  const auto is_current = [&](const auto& one) {
    return covers(record, routing, settings, one.version);
  };
  const auto is_own_page = [&](const PageEntry& entry) {
    return entry.policy == policy && !entry.is_fallback && is_current(entry);
  };
  const bool inherits =
      std::ranges::none_of(record.pages, is_own_page) || record.rerouted_at() != crdt::WallTime();
  const auto stands_for_policy = [&](const std::string& answered) {
    return answered == policy || (inherits && !routing.policies.contains(answered));
  };
  // Whether it came after the firing or the severity that it is about.
  const auto is_late = [&](const RecordedAnswer& one) {
    const crdt::WallTime changed_at =
        std::max({record.end.at, record.pattern().failed_anew, record.pattern().rose_at});
    if (one.version.reported >= changed_at) return one.policy.has_value();
    return one.given.at > changed_at ||
           std::ranges::any_of(record.listings, [&](const Listing& back) {
             return back.pause.count() > 0 && one.version.reported < back.first_report() &&
                    back.first_report() < one.given.at;
           });
  };
  Standing standing;
  for (const PageEntry& entry : record.pages) {
    if (stands_for_policy(entry.policy))
      standing.spent_until = std::max(standing.spent_until, entry.follows);
  }
  for (const RecordedAnswer& one : record.answers) {
    if (one.policy ? !stands_for_policy(*one.policy)
                   : one.policies && std::ranges::none_of(*one.policies, stands_for_policy))
      continue;
    standing.latest = &one;
    if (standing.deciding != nullptr &&
        (is_current(one) ? crdt::injected(crdt::Bug::kEarliestAnswerDecides) : is_late(one)))
      continue;
    const bool saw_severity =
        covers_severity(one.version, routing, settings) ||
        (one.given.mutes() && crdt::injected(crdt::Bug::kSnoozeCoversHigherSeverity));
    const bool counts =
        one.given.at > standing.spent_until && saw_severity && is_about_firing(record, one);
    standing.deciding = counts ? &one : nullptr;
  }
  return standing;
}

std::optional<Silence> hold_of(AlertCase& alert, const RecordedAnswer& deciding,
                               const std::string& policy) {
  if (deciding.acknowledges()) return silence_of_acknowledgement(alert, deciding, policy);
  return deciding.given.mutes() ? silence_of_mute(alert, deciding) : std::nullopt;
}

std::string former_holder(const AlertCase& alert, const RecordedAnswer& ended) {
  const AlertRecord& record = alert.record;
  const AlertVersion& seen = ended.version;
  const bool has_risen =
      seen.reported > record.end.at &&
      (seen.reported < record.pattern().rose_at || !alert.is_severity_covered(seen));
  AlertCase unrisen{record, alert.routing, alert.around};
  const auto would_hold = [&] {
    const auto silence = silence_of_acknowledgement(unrisen, ended, ended.policy.value_or(""));
    return silence && silence->reason == Silence::Reason::kAcknowledged;
  };
  const bool rings = ended.given.kind == Answer::Kind::kSnooze
                         ? record.is_this_episode(seen)
                         : ended.acknowledges() && has_risen && would_hold();
  return rings && PersonId(ended.given.by).is_person() &&
                 !crdt::injected(crdt::Bug::kFormerHolderNotRung)
             ? ended.given.by
             : "";
}

std::vector<std::string> answered_policies(const Routing& routing) {
  if (routing.policies.empty()) return {""};
  return {routing.policies.begin(), routing.policies.end()};
}

}  // namespace slack::alerts
