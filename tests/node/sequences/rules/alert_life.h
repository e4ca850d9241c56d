// The life of one alert for one of its policies: who holds it (rules 4 and 5), and when it is over
// (rules 6 and 7).
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "tests/node/sequences/rules/round.h"

namespace tests::sequences {

class AlertLife {
 public:
  AlertLife(std::string alert, std::string policy)
      : alert_(std::move(alert)), policy_(std::move(policy)) {}

  // These return false if the event changes nothing, or the rules do not say what it does.
  bool report(World& world, const Event& event);
  bool answer(World& world, const Event& event);
  bool renew(World& world);

  void close() { *this = {alert_, policy_}; }
  // Does what is due, and follows changes of the rota.
  void run(World& world);

  [[nodiscard]] const std::string& alert() const { return alert_; }
  [[nodiscard]] bool fires() const { return severity_ != Severity::kResolved; }
  [[nodiscard]] bool rings() const { return is_urgent() && !hold_ && round_; }
  [[nodiscard]] bool has_paged(const Person& who) const { return round_ && round_->has_rung(who); }
  [[nodiscard]] bool is_acknowledged_by(const Person& who) const {
    return is_acknowledged() && hold_.value().holder == who;
  }
  // An empty field is left open, unless it is the attention.
  [[nodiscard]] Status status() const;
  void add_thresholds(const Setup& setup, Thresholds& thresholds) const;
  [[nodiscard]] std::string state() const;

 private:
  struct Hold {
    Verb verb;  // kAck, kSnooze or kCancel.
    Person holder;
    Severity severity;
    Time until;
    Time remind_at = kNever;
    bool is_holder_away = false;
  };

  [[nodiscard]] bool is_urgent() const { return severity_ > Severity::kWarning; }
  [[nodiscard]] bool is_acknowledged() const { return hold_ && hold_->verb == Verb::kAck; }
  [[nodiscard]] bool is_snoozed() const { return hold_ && hold_->verb != Verb::kAck; }

  [[nodiscard]] Time repeat_at() const;

  void begin_chain(World& world);
  void hold(World& world, const Event& event);
  bool escalate(World& world, const Event& event);
  void end_hold(World& world, bool rings_holder);
  void run_hold(World& world);
  void rise(World& world, Severity before);
  void come_back(World& world, bool had_ended);
  void end(World& world);
  void repeat(World& world, const std::string& text);

  std::string alert_;
  std::string policy_;
  Severity severity_ = Severity::kResolved;
  Severity rung_for_ = Severity::kResolved;  // At the last start, escalation or fallback.
  std::optional<Round> round_;               // It stands still during a hold, and after the end.
  std::optional<Hold> hold_;
  Person former_holder_;  // Of a hold that ended while nothing could ring. They may ring.

  bool is_passed_on_ = false;  // Until the steps of `database` have run out (rule 4).
  Time late_at_{-1};           // From then on, a return is a new firing.
  Time pause_ends_at_ = kNever;
  Time may_change_at_{-1};
  std::string words_;  // Those that the holder saw.
};

}  // namespace tests::sequences
