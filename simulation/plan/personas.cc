#include "simulation/plan/personas.h"

#include <algorithm>
#include <array>

#include "simulation/core/random_stream.h"

namespace simulation {
namespace {

constexpr PersonaActionInfo kPersonaActions[] = {
    {PersonaAction::kOnboard, "onboard", "gets a pair from an operator", true},
    {PersonaAction::kEdit, "edit", "saves a pair in the modal", true},
    {PersonaAction::kRemove, "remove", "removes a pair", true},
    {PersonaAction::kConsent, "consent", "gives consent", true},
    {PersonaAction::kPause, "pause", "pauses", true},
    {PersonaAction::kResume, "resume", "resumes", true},
    {PersonaAction::kDisconnect, "disconnect", "disconnects", true},
    {PersonaAction::kStatus, "status", "changes the status", false},
    {PersonaAction::kName, "name", "changes the name by hand", false},
    {PersonaAction::kPhoto, "photo", "changes the photo by hand", false},
};

void draw_persona_settings(Options& options) {
  RandomStream random(options.seed, "persona settings");
  options.persona_queue = random.pick(std::vector<std::uint64_t>{1, 2, 10});
  options.event_fault_percent = random.pick(std::vector<std::uint64_t>{0, 10, 40});
  options.token_lifetime = random.pick(std::vector<Duration>{0us, 40s, 8min});
}

// Draws the steps of one user. Names and photos are unique, so the checker can tell their origin.
// The exceptions are one picture that several pairs share, and those of reuse_pictures().
class UserScript {
 public:
  UserScript(const Options& options, std::uint64_t index, std::vector<PersonaStep>& steps)
      : options_(options),
        user_(persona_user(index)),
        random_(options.seed, "persona user", index),
        steps_(steps) {}

  void draw(const std::vector<Fault>& faults) {
    join();
    while (at_ < options_.length) act();
    for (const Fault& fault : faults) aim_at(fault);
  }

 private:
  // A status often changes again while the calls for the previous one are delayed or repeated.
  void aim_at(const Fault& fault) {
    if (!is_about_slack(fault.kind)) return;
    const Time end = fault.at + std::min<Duration>(fault.lasts, 40s);
    for (at_ = fault.at; at_ < end;) fill_status(add(PersonaAction::kStatus, 6s));
  }

  PersonaStep& add(PersonaAction action, Duration mean_gap) {
    at_ += 1ms + random_.exponential(mean_gap);
    const NodeIndex node = info_of(action).is_request ? random_.below(options_.nodes) : 0;
    steps_.push_back({action, at_, user_, node});
    return steps_.back();
  }

  std::string label(const char* kind) { return user_ + kind + std::to_string(++labels_); }

  std::string pair_emoji() {
    constexpr std::array kEmoji{":palm_tree:", ":house:", ":fire:"};
    return kEmoji.at(random_.below(kEmoji.size()));
  }
  std::string pair_key() { return random_.chance(1, 6) ? "default" : pair_emoji(); }

  void fill_pair(PersonaStep& step) {
    step.emoji = pair_key();
    const std::uint64_t halves = random_.below(5);
    if (halves != 0) step.name = label("-pair-");
    if (halves != 1) step.photo = random_.chance(1, 6) ? "shared" : label("-pair-");
  }

  void fill_status(PersonaStep& step) {
    if (random_.chance(1, 5)) return;
    step.emoji = random_.chance(1, 8) ? ":coffee:" : pair_emoji();
    if (random_.chance(1, 6)) step.lasts = random_.between(2s, 1min);
  }

  void join() {
    const std::uint64_t consent_before = random_.below(3);
    for (std::uint64_t i = 0; i < 3; ++i) {
      if (i == consent_before) add(PersonaAction::kConsent, 4s);
      fill_pair(add(PersonaAction::kOnboard, 4s));
    }
  }

  void act() {
    // A short gap makes the step race with the calls for the previous one.
    const Duration gap = random_.chance(1, 4) ? Duration(300ms) : Duration(30s);
    const std::uint64_t percent = random_.below(100);
    if (percent < 12) {
      // Users change their status at the same time, which fills the queues.
      at_ = std::chrono::ceil<std::chrono::minutes>(at_);
      return fill_status(add(PersonaAction::kStatus, 50ms));
    }
    if (percent < 58) return fill_status(add(PersonaAction::kStatus, gap));
    if (percent < 64) return fill_pair(add(PersonaAction::kOnboard, gap));
    if (percent < 70) return fill_pair(add(PersonaAction::kEdit, gap));
    if (percent < 74) {
      add(PersonaAction::kRemove, gap).emoji = pair_key();
    } else if (percent < 81) {
      add(PersonaAction::kName, gap).name = label("-own-");
    } else if (percent < 88) {
      add(PersonaAction::kPhoto, gap).photo = random_.chance(1, 5) ? "" : label("-own-");
    } else if (percent < 91) {
      add(PersonaAction::kPause, gap);
    } else if (percent < 96) {
      add(PersonaAction::kResume, gap);
    } else if (percent < 98) {
      add(PersonaAction::kConsent, gap);
    } else {
      add(PersonaAction::kDisconnect, gap);
      at_ += random_.exponential(1min);
      if (random_.chance(2, 3)) join();
    }
  }

  const Options& options_;
  std::string user_;
  RandomStream random_;
  std::vector<PersonaStep>& steps_;
  Time at_{};
  std::uint64_t labels_ = 0;
};

// In each partition, an unused picture is due for deletion while some user starts to use it again.
void reuse_pictures(const Options& options, const std::vector<Fault>& faults,
                    std::vector<PersonaStep>& steps) {
  constexpr Duration kDeletedAfter = 1min;
  constexpr Duration kUsedFor = 5s;
  RandomStream random(options.seed, "picture reuse");
  std::uint64_t count = 0;
  for (const Fault& fault : faults) {
    const auto during = [&] { return fault.at + random.between(0us, fault.lasts); };
    const Time removed = during() - kDeletedAfter;
    if (!is_partition(fault.kind) || removed < kUsedFor) continue;
    const std::string photo = "reused-" + std::to_string(++count);
    const auto add = [&](PersonaAction action, Time at, const std::string& user) {
      steps.push_back({action, at, user, random.below(options.nodes), ':' + photo + ':'});
      if (action == PersonaAction::kOnboard) steps.back().photo = photo;
    };
    const std::string first = persona_user(random.below(options.personas));
    add(PersonaAction::kOnboard, removed - kUsedFor, first);
    add(PersonaAction::kRemove, removed, first);
    const std::string second = persona_user(random.below(options.personas));
    add(PersonaAction::kOnboard, during(), second);
  }
}

}  // namespace

bool suits_personas(FaultKind kind) {
  return kind != FaultKind::kBroken && !restores_memory(kind) && kind != FaultKind::kCorruptStore;
}

void add_personas_by_chance(Options& options) {
  RandomStream random(options.seed, "personas");
  const bool suitable = std::all_of(options.faults.begin(), options.faults.end(), suits_personas);
  if (!suitable || options.slack_calls == 0 || !random.chance(1, 3)) return;
  options.personas = random.between(2, 6);
  draw_persona_settings(options);
}

void focus_on_personas(Options& options) {
  std::erase_if(options.faults, [](FaultKind kind) { return !suits_personas(kind); });
  options.slack_calls = 1;
  options.command_every = 10s;
  draw_persona_settings(options);
}

std::vector<PersonaStep> draw_persona_steps(const Options& options,
                                            const std::vector<Fault>& faults) {
  std::vector<PersonaStep> steps;
  for (std::uint64_t i = 0; i < options.personas; ++i) UserScript(options, i, steps).draw(faults);
  if (options.personas > 0) reuse_pictures(options, faults, steps);
  std::erase_if(steps, [&](const PersonaStep& step) { return step.at >= options.length; });
  std::stable_sort(steps.begin(), steps.end(),
                   [](const PersonaStep& a, const PersonaStep& b) { return a.at < b.at; });
  return steps;
}

std::string persona_user(std::uint64_t index) { return "UP" + std::to_string(index + 1); }

std::span<const PersonaActionInfo> all_persona_actions() { return kPersonaActions; }

const PersonaActionInfo& info_of(PersonaAction action) {
  return kPersonaActions[static_cast<std::size_t>(action)];
}

std::string arguments_of(const PersonaStep& step) {
  std::string text;
  if (info_of(step.action).is_request) text.append(" to=").push_back(letter_of(step.node));
  if (!step.emoji.empty()) text += " emoji=" + step.emoji;
  if (!step.name.empty()) text += " name=" + step.name;
  if (!step.photo.empty()) text += " photo=" + step.photo;
  if (step.lasts > 0us) text += " for=" + to_text(step.lasts);
  return text;
}

std::string description_of(const PersonaStep& step) {
  const std::string arguments = arguments_of(step);
  return step.user + " " + std::string(info_of(step.action).description) + ":" +
         (arguments.empty() ? " none" : arguments);
}

}  // namespace simulation
