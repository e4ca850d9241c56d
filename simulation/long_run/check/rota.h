// Whom each policy must reach. The shifts come from the API, and the rest from the configuration.
#pragma once

#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "simulation/long_run/check/ledger.h"
#include "simulation/long_run/site/peer.h"

namespace simulation::long_run {

// A message to any of the contacts fulfills it.
struct Duty {
  std::string name;  // Such as "ann by sms" or "step 2 of web".
  std::vector<Contact> contacts;
};

class Rota {
 public:
  Rota(const Ledger& ledger, Peer& peer) : ledger_(ledger), peer_(peer) {}

  // Reads the shifts again if the ledger has a change since they were read.
  void update();

  // When someone's duty last began or ended.
  [[nodiscard]] Time changed_at() const { return changed_at_; }

  // Everyone who is on call at some time from `from` to `to`.
  [[nodiscard]] std::set<std::string> on_call(const std::string& schedule, Time from,
                                              Time to) const;
  [[nodiscard]] bool has_empty_place(Time at) const;
  // Everyone whom the policy's steps name in that time.
  [[nodiscard]] std::set<std::string> named_by(const std::string& policy, Time from, Time to) const;
  // Everyone whom the policy's steps ring now. A room does not count.
  [[nodiscard]] std::set<std::string> present_in(const std::string& policy) const;
  // Rule 2: whether the fallback has only people who are away, and the policy has others.
  [[nodiscard]] bool spares_fallback(const std::string& policy) const {
    return present_in(ledger_.intent.fallback).empty() && !present_in(policy).empty();
  }

  [[nodiscard]] bool is_away(const std::string& name, Time at) const;
  // Whether the person is away, and has not taken a shift since they entered that absence.
  [[nodiscard]] bool is_spared(const std::string& name) const;

  // One for each person whom step 1 rings now, or one in all if it takes turns.
  [[nodiscard]] std::vector<Duty> first_step(const std::string& policy) const;

  // Whether those who are away count, although someone else in the policy or the fallback is not.
  enum class Absent { kExcused, kIncluded };

  // One for each contact of each responder now. A step that takes turns has one in all, and with
  // `by_step` every step has. The result is valid until the next call of update().
  [[nodiscard]] const std::vector<Duty>& duties(const std::string& policy, bool by_step,
                                                Absent absent = Absent::kExcused);

 private:
  struct Shift {
    Time start;
    Time end;
    std::vector<std::string> people;
  };

  [[nodiscard]] std::set<std::string> named_by(const Step& step, Time from, Time to) const;
  [[nodiscard]] std::set<std::string> rung_by(const Step& step, Absent absent) const;
  [[nodiscard]] std::vector<Absence> absences_of(const std::string& name) const;
  void read_shifts();

  const Ledger& ledger_;
  Peer& peer_;
  Time read_for_ = Time::min();  // The Ledger::changed_at.
  Time changed_at_ = kLongAgo;
  std::map<std::string, std::vector<Shift>> shifts_;
  std::set<Time> boundaries_;  // At which someone's duty begins or ends.
  std::map<std::tuple<std::string, bool, Absent>, std::vector<Duty>> duties_;
};

}  // namespace simulation::long_run
