#include "tests/node/sequences/rules/round.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace tests::sequences {

Places steps_of(const std::string& policy) {
  if (policy == "database") return {"mei", "raj"};
  return {kOnCallPlace, kBackupPlace};
}

// Rule 1. Without a `fallback`, the operators are the fallback, and `never` turns that off.
Places fallback_of(const Setup& setup) {
  if (setup.fallback == Setup::Fallback::kNone) return {};
  if (setup.fallback == Setup::Fallback::kOperators) return {"olga"};
  return {"dana"};
}

Round::Round(std::string alert, Places steps, const Places& fallback)
    : alert_(std::move(alert)),
      places_(std::move(steps)),
      first_place_(places_.front()),
      fallback_steps_(fallback.size()) {
  places_.append_range(fallback);
}

// Rule 2. Those who are away ring only if the chain can reach nobody else. A fallback that has
// begun to ring goes on to its end.
Person Round::person_in(const World& world, const std::string& place) const {
  const bool reaches_nobody = std::ranges::all_of(
      places_, [&](const std::string& one) { return world.rota.person_in(one).empty(); });
  const bool is_fallback = fallback_steps_ > 0 && place == places_.back() && has_fallen_back_;
  const Person person = world.rota.person_in(place, reaches_nobody || is_fallback);
  return person == sender ? "" : person;
}

Person Round::next_person(const World& world) const {
  return has_next_step() ? person_in(world, places_[people_.size()]) : "";
}

bool Round::has_place_for(const World& world, const Person& person) const {
  return std::ranges::any_of(
      places_, [&](const std::string& place) { return person_in(world, place) == person; });
}

void Round::ring(World& world, const Person& person) {
  world.expect(person, Message::Kind::kRing, alert_).words = words;
  rung_.insert(person);
}

void Round::ring_for_step(World& world, const Person& person) {
  ring(world, person);
  if (person == "ann" && world.setup.has_delayed_contact)
    delayed_.emplace(world.now + kContactDelay, delayed_.empty());
}

// Rule 6. The steps that run now are those of the policy, or of whom the alert was passed to.
void Round::ring_first_step(World& world) {
  ring(world, person_in(world, is_passed_on() ? passed_to_.front() : first_place_));
}

bool Round::is_passed_on() const {
  return std::ranges::contains(passed_to_, places_[people_.size() - 1]);
}

bool Round::has_found_someone(const World& world) const {
  const auto own = places_ | std::views::take(places_.size() - fallback_steps_);
  return has_skipped_all_ && std::ranges::any_of(own, [&](const std::string& place) {
           return !person_in(world, place).empty();
         });
}

// Rule 1. The policy's steps, and then the fallback. A step without people is skipped at once.
bool Round::has_others_ahead(const World& world, const Person& but) const {
  return std::ranges::any_of(places_ | std::views::drop(people_.size()),
                             [&](const std::string& place) {
                               const Person person = person_in(world, place);
                               return !person.empty() && person != but;
                             });
}

void Round::begin_next_step(World& world, const Person& skipped) {
  const bool has_others = has_others_ahead(world, skipped);
  for (next_at_ = kNever; next_at_ == kNever;) {
    if (people_.size() + fallback_steps_ == places_.size()) {
      ran_out_at_ = world.now;
      has_skipped_all_ = rung_.empty();
    }
    if (!has_next_step()) return;
    people_.push_back(next_person(world));
    if (people_.back().empty() || (people_.back() == skipped && has_others)) continue;
    has_fallen_back_ = people_.size() + fallback_steps_ > places_.size();
    ring_for_step(world, people_.back());
    next_at_ = world.now + kStepWait;
  }
}

void Round::put_next(const Places& places) {
  passed_to_ = places;
  places_.insert_range(places_.begin() + std::ssize(people_), places);
}

// Rule 3. Whoever takes the place of a step that has begun rings at once, unless this round has
// rung them. The former person's delayed contacts are dropped, and may ring if they get a
// place again.
void Round::follow_places(World& world) {
  for (std::size_t step = 0; step < people_.size(); ++step) {
    const Person person = person_in(world, places_[step]);
    if (std::exchange(people_[step], person) == person) continue;
    world.follow(3);
    has_fallen_back_ |= !person.empty() && step + fallback_steps_ >= places_.size();
    if (!person.empty() && !has_rung(person)) ring_for_step(world, person);
  }
  const bool has_place = std::ranges::contains(people_, "ann");
  for (auto& [due, is_required] : delayed_) {
    is_required = is_required && has_place;
    if (due == world.now) world.follow(3);
    if (due <= world.now && has_place)
      world.expect("ann", Message::Kind::kDelayedRing, alert_).is_required = is_required;
  }
  if (has_place) delayed_.erase(delayed_.begin(), delayed_.upper_bound(world.now));
}

void Round::run(World& world) {
  follow_places(world);
  if (world.now < next_at_) return;
  if (!world.rules.contains(world.now))
    world.follow(alert_.empty() ? 10 : world.rota.away.empty() ? 1 : 2);
  begin_next_step(world);
}

void Round::add_thresholds(Thresholds& thresholds) const {
  thresholds.emplace(next_at_, Threshold::kNextStep);
  for (const auto& [due, is_required] : delayed_)
    thresholds.emplace(due, Threshold::kDelayedContact);
}

std::string Round::state() const {
  std::string text = has_fallen_back_ ? "fallback " : "";
  for (const auto& [due, is_required] : delayed_) text += is_required ? "due " : "dropped ";
  for (const std::string& place : places_) text += place + ',';
  for (const Person& person : people_) text += person + ';';
  for (const Person& person : rung_) text += person + '!';
  return text;
}

}  // namespace tests::sequences
