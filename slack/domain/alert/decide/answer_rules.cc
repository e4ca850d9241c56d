#include "slack/domain/alert/decide/answer_rules.h"

#include <algorithm>
#include <tuple>

#include "crdt/base/injected_bugs.h"
#include "slack/base/ids/person_id.h"

namespace slack::alerts {
namespace {

// Reading a timeline is slow, and most incidents end within this part of the timeout.
constexpr int kPartsOfTimeout = 24;

// For an answer to an earlier firing.
bool outlasts_firing(const AlertRecord& record, const RecordedAnswer& answer) {
  const ReportPattern& pattern = record.pattern();
  const crdt::WallTime reported = answer.version.reported;
  // The record may no longer have the answer that has ended a snooze, but it has that one's page.
  const auto follows_later_answer = [&](const PageEntry& entry) {
    return entry.follows > answer.given.at && entry.policy == answer.policy.value_or(entry.policy);
  };
  if (!answer.acknowledges()) {
    return reported >= pattern.widened &&
           std::ranges::none_of(record.pages, follows_later_answer) &&
           !crdt::injected(crdt::Bug::kSnoozeEndsWithFlap);
  }
  const bool was_closed = record.closure && reported <= record.closure->version.reported;
  return pattern.outlasts_flaps(reported) && !was_closed;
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

void remind(AlertCase& alert, const std::string& policy, Reminder reminder) {
  if (!alert.routing.is_urgent || !PersonId(reminder.person).is_person() ||
      !alert.has_passed(reminder.at))
    return;
  for (const PageEntry& entry : alert.record.pages) {
    if (entry.policy != policy) continue;
    reminder.incident = entry.incident;
    reminder.page = entry.page;
  }
  alert.result.reminders.push_back(std::move(reminder));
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
  const std::optional<std::chrono::seconds>& timeout = alert.safeguards().ack_timeout;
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
  if (record.source_kind() == SourceKind::kEvents &&
      alert.around.past(given.at) < alert.around.past(record.pattern().recurred))
    return std::nullopt;
  auto own_timeout = policy_timeout(alert.around, answer, policy);
  if (own_timeout && is_added_too_late(alert, answer, *own_timeout)) own_timeout.reset();
  const auto timeout = own_timeout ? std::nullopt : alert.safeguards().ack_timeout;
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
    if (timeout) remind(alert, policy, {given.by, half_time, ends, record.source_kind()});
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
  if (!alert.is_severity_covered(answer.version) &&
      !crdt::injected(crdt::Bug::kSnoozeCoversHigherSeverity))
    return std::nullopt;
  if (crdt::injected(crdt::Bug::kSnoozeNeverEnds)) return Silence{reason, given.by};
  const crdt::WallTime until = alert.around.past(given.at) + given.duration;
  if (alert.has_passed(until)) return std::nullopt;
  return Silence{reason, given.by, "", until};
}

}  // namespace

const RecordedAnswer* answer_for(const AlertRecord& record, const Routing& routing,
                                 const Settings& settings, const std::string& policy,
                                 bool takes_former) {
  const auto order = [&](const RecordedAnswer& one) {
    return std::tuple(record.is_this_firing(one.version), one.given.at, one.acknowledges(),
                      std::string_view(one.given.by), one.renewed_at, !one.policy);
  };
  const auto stands_for_policy = [&](const std::string& answered) {
    return answered == policy || (takes_former && !routing.policies.contains(answered));
  };
  const auto is_for_policy = [&](const RecordedAnswer& one) {
    return one.policy ? stands_for_policy(*one.policy)
                      : !one.policies || std::ranges::any_of(*one.policies, stands_for_policy);
  };
  const RecordedAnswer* latest = nullptr;
  for (const RecordedAnswer& answer : record.answers) {
    if (!is_for_policy(answer)) continue;
    const bool is_covered =
        covers_severity(answer.version, routing, settings) ||
        (answer.given.mutes() && crdt::injected(crdt::Bug::kSnoozeCoversHigherSeverity));
    if (is_covered && (record.is_this_firing(answer.version) || outlasts_firing(record, answer)) &&
        (latest == nullptr || order(*latest) < order(answer))) {
      latest = &answer;
    }
  }
  if (latest == nullptr) return nullptr;
  // An answer that someone has replaced at a lower severity does not return with the higher one.
  const crdt::WallTime answered = latest->version.reported;
  for (const RecordedAnswer& answer : record.answers) {
    if (is_for_policy(answer) && !answer.acknowledges() && record.is_this_firing(answer.version) &&
        answer.version.reported >= answered && order(*latest) < order(answer))
      latest = &answer;
  }
  return latest;
}

std::vector<std::string> answered_policies(const Routing& routing) {
  if (routing.policies.empty()) return {""};
  return {routing.policies.begin(), routing.policies.end()};
}

bool silence_by_answer(AlertCase& alert, const RecordedAnswer& answer, const std::string& policy) {
  std::optional<Silence> silence;
  if (answer.acknowledges()) silence = silence_of_acknowledgement(alert, answer, policy);
  if (answer.given.mutes()) silence = silence_of_mute(alert, answer);
  if (!silence) return false;
  alert.result.answer = answer.given;
  alert.result.is_heard_of = true;
  alert.silence(*silence);
  return true;
}

}  // namespace slack::alerts
