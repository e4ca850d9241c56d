#include "tests/node/sequences/rules/persons_page.h"

namespace tests::sequences {
namespace {

constexpr Time kPauseLasts = 30min;

// A service or a policy has one round of rule 1. Someone who is named rings three times.
Round round_for(const Setup& setup, const std::string& target) {
  if (target.starts_with('@')) return {"", Places(3, target.substr(1)), {}};
  return {"", steps_of(target), fallback_of(setup)};
}

}  // namespace

// It skips its sender unless nobody else is there, and every message says who asks and why.
PersonsPage::PersonsPage(World& world, const Event& event)
    : sender_(event.who), round_(round_for(world.setup, event.text)) {
  if (event.text != '@' + sender_) round_.sender = sender_;
  round_.words = {sender_, kPageReason};
  world.follow(10);
  round_.begin_next_step(world);
}

bool PersonsPage::obey(World& world, const Event& event) {
  world.follow(10);
  const bool is_paused = pause_ends_at_ != kNever;
  if (event.verb == Verb::kResolveAndConfirm || event.verb == Verb::kReopen) {
    pause_ends_at_ = is_paused ? kNever : world.now + kPauseLasts;
    return is_paused == (event.verb == Verb::kReopen);
  }
  if (has_ended_ || is_paused) return false;
  if (event.verb == Verb::kCancel) {  // Anyone can, and the sender is told.
    has_ended_ = true;
    if (event.who != sender_) world.expect(sender_, Message::Kind::kNotice).words = {"cancel"};
    return true;
  }
  // Only the people of its steps can acknowledge it.
  if (round_.has_place_for(world, event.who)) has_ended_ = true;
  return event.verb == Verb::kAck;
}

// It pauses while its incident is resolved, and ends after 30 minutes of that. If nobody answers,
// the sender is told.
void PersonsPage::run(World& world) {
  if (world.now >= pause_ends_at_) has_ended_ = true;
  if (has_ended_ || pause_ends_at_ != kNever) return;
  round_.run(world);
  has_ended_ = round_.is_over();
  if (has_ended_) world.expect(sender_, Message::Kind::kNotice).words = {"answer"};
}

void PersonsPage::add_thresholds(Thresholds& thresholds) const {
  // An ended page has these too, so that waits can show that it stays silent.
  round_.add_thresholds(thresholds);
  if (round_.ran_out_at() != kNever)
    thresholds.emplace(round_.ran_out_at() + 1h, Threshold::kRepeat);
  thresholds.emplace(pause_ends_at_, Threshold::kEndOfPause);
}

std::string PersonsPage::state() const {
  return round_.state() + (has_ended_ ? "ended" : "") + (pause_ends_at_ == kNever ? "" : "paused");
}

}  // namespace tests::sequences
