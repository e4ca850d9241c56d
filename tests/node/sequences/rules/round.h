// One run of a chain: its steps in order (rule 1), each of which rings a place (rule 3).
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "tests/node/sequences/rules/world.h"

namespace tests::sequences {

using Places = std::vector<std::string>;  // One for each step.

// `policy` is "shop" or "database".
[[nodiscard]] Places steps_of(const std::string& policy);
[[nodiscard]] Places fallback_of(const Setup& setup);

class Round {
 public:
  Round(std::string alert, Places steps, const Places& fallback);

  // Begins the next step that has someone. `skipped` counts only if nobody else is left.
  void begin_next_step(World& world, const Person& skipped = "");
  // Does what is due, and follows changes of the rota.
  void run(World& world);
  // These two start no contact's delay.
  void ring(World& world, const Person& person);
  void ring_first_step(World& world);
  // The steps that have not begun wait for those of `places`.
  void put_next(const Places& places);
  void drop_delayed_contacts() { delayed_.clear(); }

  // Whom a step with that place rings now.
  [[nodiscard]] Person person_in(const World& world, const std::string& place) const;
  [[nodiscard]] Person next_person(const World& world) const;
  [[nodiscard]] bool has_next_step() const { return people_.size() < places_.size(); }
  // Whether a step that has not begun has someone else.
  [[nodiscard]] bool has_others_ahead(const World& world, const Person& but) const;
  // Whether the steps before the fallback had nobody, and now have someone.
  [[nodiscard]] bool has_found_someone(const World& world) const;
  // Whether the latest step is one from put_next().
  [[nodiscard]] bool is_passed_on() const;
  [[nodiscard]] bool is_over() const { return next_at_ == kNever; }
  // When the steps before the fallback ended, or kNever.
  [[nodiscard]] Time ran_out_at() const { return ran_out_at_; }
  [[nodiscard]] bool has_rung(const Person& person) const { return rung_.contains(person); }
  [[nodiscard]] bool has_place_for(const World& world, const Person& person) const;
  void add_thresholds(Thresholds& thresholds) const;
  [[nodiscard]] std::string state() const;

  Person sender;                   // Is skipped in every step.
  std::vector<std::string> words;  // That every ring has.

 private:
  void ring_for_step(World& world, const Person& person);
  void follow_places(World& world);

  std::string alert_;
  Places places_;
  Places passed_to_;         // Some of those.
  std::string first_place_;  // Of the policy.
  std::size_t fallback_steps_;
  bool has_fallen_back_ = false;
  std::vector<Person> people_;  // Who has the place of each step that has begun.
  std::set<Person> rung_;
  Time next_at_ = kNever;
  Time ran_out_at_ = kNever;
  bool has_skipped_all_ = false;
  std::map<Time, bool> delayed_;  // When Ann's delayed contact is due, and whether it must ring.
};

}  // namespace tests::sequences
