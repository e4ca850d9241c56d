#include "tests/node/sequences/rules/alert_life.h"

#include <cctype>
#include <sstream>
#include <utility>

#include "crdt/base/bytes.h"
#include "crdt/base/duration.h"

namespace tests::sequences {
namespace {

constexpr Time kRepeatAfter = 1h;
constexpr Time kAckLasts = 24h;
constexpr Time kCancelMutes = 10min;
constexpr Time kReturnWithin = 12min;
constexpr Time kPauseBetweenFailures = 3h;
constexpr Time kChangeCountsEvery = 1h;

// Rule 7. A word that starts with a digit does not count.
std::string words_that_count(const std::string& text) {
  std::istringstream stream(text);
  std::string words;
  for (std::string word; stream >> word;) {
    if (std::isdigit(static_cast<unsigned char>(word[0])) == 0) words += word + ' ';
  }
  return words;
}

}  // namespace

// --- Rule 1: an urgent alert follows one chain, which repeats hourly. Others only notify. ---

void AlertLife::begin_chain(World& world) {
  Round& round = round_.emplace(alert_, steps_of(policy_), fallback_of(world.setup));
  if (is_passed_on_) round.put_next(steps_of("database"));
  round.begin_next_step(world);
  rung_for_ = severity_;
  const Person former = std::exchange(former_holder_, "");
  if (!former.empty() && !has_paged(former))
    world.expect(former, Message::Kind::kRing, alert_).is_required = false;
}

// The hour counts from the end of the policy's steps.
Time AlertLife::repeat_at() const {
  const Time ran_out = round_.value().ran_out_at();
  return ran_out == kNever ? kNever : ran_out + kRepeatAfter;
}

void AlertLife::run(World& world) {
  if (hold_) run_hold(world);
  if (!rings()) return;
  // A policy that has reached nobody begins again as soon as it has someone.
  if (round_.value().has_found_someone(world)) begin_chain(world);
  round_.value().run(world);
  is_passed_on_ = round_.value().is_passed_on();
  // A fallback has not rung for a higher severity that the alert has had before.
  if (round_.value().ran_out_at() == world.now) rung_for_ = severity_;
  if (world.now < repeat_at()) return;
  world.follow(1);
  begin_chain(world);
}

bool AlertLife::report(World& world, const Event& event) {
  const Severity before = std::exchange(severity_, event.severity);
  const bool was_urgent = before > Severity::kWarning;
  if (!fires() && before == severity_) return false;
  if (!is_urgent()) {
    world.follow(late_at_ < 0s && !was_urgent ? 1 : 6);
    if (was_urgent) late_at_ = world.now + kReturnWithin;
    if (was_urgent || !fires()) end(world);
    if (before == Severity::kResolved && world.now >= late_at_) hold_.reset();
    if (fires() && !hold_ && before != severity_)
      world.expect(world.rota.person_in(steps_of(policy_)[0]), Message::Kind::kQuietPage, alert_);
  } else if (severity_ > before) {
    rise(world, before);
  } else {
    if (severity_ < before) late_at_ = world.now + kReturnWithin;
    repeat(world, event.text);
  }
  pause_ends_at_ = world.now + kPauseBetweenFailures;
  if (!is_acknowledged()) words_ = words_that_count(event.text);
  return true;
}

// --- Rule 4: there is at most one holder, and the latest answer decides. ---

bool AlertLife::answer(World& world, const Event& event) {
  if (!is_urgent() && (!fires() || event.verb != Verb::kAck)) return false;
  if (is_urgent() && !round_ && !hold_) return false;  // It is stale.
  world.follow(4);
  switch (event.verb) {
    case Verb::kAck:
      if (is_acknowledged_by(event.who)) return renew(world);
      [[fallthrough]];
    case Verb::kSnooze:
    case Verb::kCancel:
      hold(world, event);
      return true;
    case Verb::kUnack:
      if (!hold_) return false;
      world.follow(5);
      end_hold(world, false);
      return true;
    case Verb::kReassignToDatabase:
      hold_.reset();
      is_passed_on_ = true;
      begin_chain(world);
      return true;
    default:
      return escalate(world, event);
  }
}

// Acknowledging holds it for 24 hours, and snoozing for the stated time.
void AlertLife::hold(World& world, const Event& event) {
  Hold& hold = hold_.emplace(event.verb, event.who, severity_, world.now + kCancelMutes);
  hold.is_holder_away = world.rota.away.contains(event.who);
  if (event.verb == Verb::kSnooze)
    hold.until = world.now + crdt::parse_whole<Time>(event.text).value();
  if (event.verb != Verb::kAck) return;
  hold.until = world.now + kAckLasts;
  hold.remind_at = world.now + kAckLasts / 2;
}

// Work renews an acknowledgement. Within its first hour, that would show too little.
bool AlertLife::renew(World& world) {
  if (!is_acknowledged() || hold_.value().until > world.now + kAckLasts - 1h) return false;
  world.follow(4);
  hold(world, {Verb::kAck, hold_.value().holder});
  return true;
}

// Escalating ends the hold and rings the next step, but not its author (rule 8).
bool AlertLife::escalate(World& world, const Event& event) {
  if (!round_ || !round_->has_next_step()) return false;
  if (event.verb == Verb::kEscalate && !round_->has_others_ahead(world, event.who)) return false;
  hold_.reset();
  rung_for_ = severity_;
  if (event.verb == Verb::kEscalateToDatabase) {
    if (round_->has_place_for(world, "mei")) return false;
    is_passed_on_ = true;
    round_->put_next(steps_of("database"));
  }
  if (round_->next_person(world) == event.who) world.follow(8);
  round_->drop_delayed_contacts();
  round_->begin_next_step(world, event.who);
  return true;
}

// --- Rule 5: a hold ends, and the chain begins again. ---

// After a snooze or a rise, step 1 also rings the former holder, unless they are away.
void AlertLife::end_hold(World& world, bool rings_holder) {
  const Person holder = std::exchange(hold_, std::nullopt).value().holder;
  round_.reset();
  if (rings_holder && !is_urgent()) former_holder_ = holder;
  if (!is_urgent()) return;
  begin_chain(world);
  if (!rings_holder || world.rota.person_in(holder).empty() || has_paged(holder)) return;
  world.follow(5);
  round_.value().ring(world, holder);
}

void AlertLife::run_hold(World& world) {
  Hold& hold = hold_.value();
  const bool is_away = world.rota.away.contains(hold.holder);
  const bool has_gone = !std::exchange(hold.is_holder_away, is_away) && is_away;
  if (world.now >= hold.until || world.rota.deactivated.contains(hold.holder)) {
    world.follow(5);
    if (!is_acknowledged() || world.now < hold.until ||
        world.setup.source != Setup::Source::kEvents) {
      end_hold(world, hold.verb == Verb::kSnooze);
      return;
    }
    // The alert of a source of events is stale until its next report.
    hold_.reset();
    round_.reset();
  } else if (is_urgent() && is_acknowledged() && (has_gone || world.now >= hold.remind_at)) {
    world.follow(5);
    const Person first = world.rota.person_in(steps_of(policy_)[0]);
    world.expect(is_away ? first : hold.holder, Message::Kind::kReminder).is_required =
        has_gone || !is_away;
    if (world.now >= hold.remind_at) hold.remind_at = kNever;
  }
}

// Any rise in severity begins the chain again, except within what was snoozed.
void AlertLife::rise(World& world, Severity before) {
  const bool was_urgent = before > Severity::kWarning;
  const bool is_late = world.now >= late_at_;
  world.follow(was_urgent ? 5 : late_at_ >= 0s ? 6 : world.rota.away.empty() ? 1 : 2);
  if (is_acknowledged()) {
    world.follow(4);  // It was for the severity that its author saw.
    end_hold(world, true);
  } else if (!was_urgent && is_late) {  // Rule 6: a new firing has no answer.
    hold_.reset();
    is_passed_on_ = false;
    begin_chain(world);
  } else if (is_snoozed()) {
    if (severity_ > hold_.value().severity) end_hold(world, hold_.value().verb == Verb::kSnooze);
  } else if (!is_late && severity_ <= rung_for_) {
    come_back(world, !was_urgent);
  } else {
    begin_chain(world);
  }
}

// --- Rule 6: ended means ended. ---

// Nobody rings, and an acknowledgement ends.
void AlertLife::end(World& world) {
  if (!is_acknowledged()) return;
  if (fires()) former_holder_ = hold_.value().holder;  // Its return is also a rise.
  end_hold(world, false);
}

// Within 12 minutes, the return rings step 1, and the next step of an unanswered chain stays due.
// The ring says that the alert is back, and offers a maintenance window.
void AlertLife::come_back(World& world, bool had_ended) {
  world.follow(6);
  const std::size_t first_ring = world.expected.size();
  if (round_ && !round_->is_over()) {
    round_->ring_first_step(world);
  } else {
    begin_chain(world);
  }
  if (had_ended) world.expected.at(first_ring).words = {"is back", "maintenance"};
}

// --- Rule 7: some reports of events and of jobs end an acknowledgement. ---

void AlertLife::repeat(World& world, const std::string& text) {
  if (!hold_ && !round_) {
    world.follow(5);
    begin_chain(world);
  }
  if (!is_acknowledged() || world.setup.source == Setup::Source::kOnce) return;
  world.follow(7);
  const bool has_changed = world.setup.source == Setup::Source::kEvents &&
                           words_that_count(text) != words_ && world.now >= may_change_at_;
  if (has_changed) may_change_at_ = world.now + kChangeCountsEvery;
  if (has_changed || world.now >= pause_ends_at_) end_hold(world, false);
}

// --- What follows from the state. ---

Status AlertLife::status() const {
  if (!fires()) return {};
  if (is_acknowledged())
    return {"acknowledged", "acknowledged", hold_.value().holder, hold_.value().until};
  if (!is_urgent()) return {"muted", hold_ ? "" : "not_urgent"};
  if (hold_) return {"muted", "snoozed", hold_->holder, hold_->until};
  if (!round_) return {"muted", "stale"};
  return {round_->ran_out_at() == kNever ? "escalating" : "unattended"};
}

void AlertLife::add_thresholds(const Setup& setup, Thresholds& thresholds) const {
  if (hold_) {
    thresholds.emplace(hold_->until, Threshold::kEndOfHold);
    thresholds.emplace(hold_->remind_at, Threshold::kReminder);
  } else if (round_) {
    round_->add_thresholds(thresholds);
    thresholds.emplace(repeat_at(), Threshold::kRepeat);
  }
  if (!is_urgent() || severity_ < rung_for_) thresholds.emplace(late_at_, Threshold::kLateReturn);
  if (!hold_ || setup.source == Setup::Source::kOnce) return;
  thresholds.emplace(pause_ends_at_, Threshold::kLongPause);
  thresholds.emplace(may_change_at_, Threshold::kNextChange);
}

std::string AlertLife::state() const {
  std::string text = crdt::concat(word_of(severity_), word_of(rung_for_), former_holder_, words_,
                                  is_passed_on_ ? "passed" : "");
  if (hold_)
    text += crdt::concat(command_of({hold_->verb}), hold_->holder, word_of(hold_->severity));
  return round_ ? text + round_->state() : text;
}

}  // namespace tests::sequences
