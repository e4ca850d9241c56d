#include "slack/workspace/persona/work/applier.h"

#include <utility>

#include "slack/workspace/persona/model/settings.h"

namespace slack::persona {
namespace {

// An older sighting is checked before a write, which could destroy a change whose event was missed.
constexpr std::chrono::seconds kFreshFor{5};
constexpr std::chrono::seconds kEchoTimeout{15};
constexpr std::chrono::seconds kSweepPause{2};  // A third of the budget for users.profile.get.
constexpr std::size_t kNamesPerMinute = 9;      // Slack allows ten changes to one profile.
constexpr int kFailuresUntilStuck = 5;          // About half a minute.
constexpr std::size_t kStuckUsersShown = 3;

// Counts how often in a row the same content was written, as when two owners disagree.
int repetitions(const ProfileHistory& history, const ProfileWrite& write) {
  int count = 0;
  for (const auto& [key, old] : history.writes) {
    if (old.half == write.half) count = old.content == write.content ? count + 1 : 0;
  }
  return count;
}

}  // namespace

bool Applier::calling(const Account& account) const {
  const auto found = progress_.find(account);
  if (found == progress_.end()) return false;
  const Progress& progress = found->second;
  return progress.read.running || progress.writes[kName].running || progress.writes[kPhoto].running;
}

const Attempts* Applier::Progress::stuck() const {
  for (const Attempts* attempts : {&read, &writes[kName], &writes[kPhoto]}) {
    if (attempts->failures >= kFailuresUntilStuck) return attempts;
  }
  return nullptr;
}

bool Applier::stuck(const Account& account) const {
  const auto found = progress_.find(account);
  return found != progress_.end() && found->second.stuck() != nullptr;
}

std::map<std::string, std::string> Applier::errors() const {
  std::map<std::string, std::string> errors;
  for (const auto& [account, progress] : progress_) {
    const Attempts* attempts = progress.stuck();
    if (attempts != nullptr && errors.size() < kStuckUsersShown &&
        bench_.agenda.owns(account.installation))
      errors[account.name()] = attempts->error;
  }
  return errors;
}

Applier::Progress& Applier::progress_of(const Account& account) {
  const auto [entry, added] = progress_.try_emplace(account);
  if (added) {
    // Spreads the users over the first period.
    const std::chrono::milliseconds period =
        bench_.context.settings().of<PersonaSettings>().sweep_every;
    const auto offset =
        bench_.context.unique_id().low % static_cast<std::uint64_t>(period.count() + 1);
    entry->second.sweep_at = bench_.now() + std::chrono::milliseconds(offset);
  }
  return entry->second;
}

void Applier::advance(const PersonaTurn& turn) {
  if (calling(turn.account)) return;
  Progress& progress = progress_of(turn.account);
  if (!progress.reserved.empty())
    bench_.agenda.vacate(turn.account, std::exchange(progress.reserved, {}));
  if (!turn.token) {
    progress_.erase(turn.account);
    return;
  }
  if (turn.user.request.queue == Queue::kDeadLetter && turn.user.mode == Mode::kActive) return;
  if (turn.plan.must_read) return read(turn, kGetProfile);
  for (const Half half : {kName, kPhoto}) {
    const auto& write = turn.plan.writes[half];
    if (!write) {
      if (!turn.plan.save_photo) progress.writes[half].failures = 0;
      continue;
    }
    // The photo waits for the name, unless the name keeps failing.
    if (try_write(turn, *write) || progress.writes[half].failures == 0) return;
  }
  watch(turn);
}

bool Applier::refresh(const PersonaTurn& turn) {
  const auto age = bench_.context.slack_time() - turn.user.history.latest().time;
  if (std::chrono::abs(age) <= kFreshFor || bench_.now() <= progress_of(turn.account).fresh_until)
    return true;
  read(turn, kGetProfile);
  return false;
}

void Applier::read(const PersonaTurn& turn, std::string_view lane) {
  const Account& account = turn.account;
  Progress& progress = progress_of(account);
  if (!bench_.agenda.may_try(account, progress.read) ||
      !bench_.agenda.enter(account, lane, turn.since))
    return;
  const bool sweep = lane == kSweepLane;
  if (sweep) bench_.agenda.pause(account, lane, kSweepPause);
  calls_.read(turn, sweep, progress.read, [this, account, sweep, &progress](bool succeeded) {
    if (progress.read.failures == 0)
      progress.sweep_at =
          bench_.now() + bench_.context.settings().of<PersonaSettings>().sweep_every;
    if (succeeded && !sweep) progress.fresh_until = bench_.now() + kFreshFor;
    bench_.agenda.wake(account, kStatusLane);
  });
}

bool Applier::try_write(const PersonaTurn& turn, const ProfileWrite& write) {
  const Account& account = turn.account;
  Agenda& agenda = bench_.agenda;
  Progress& progress = progress_of(account);
  Attempts& attempts = progress.writes[write.half];
  auto& names = progress.recent_names;
  const bool at_limit = write.half == kName && names.size() == kNamesPerMinute;
  if (!agenda.may_try(account, attempts) || !agenda.may_try(account, progress.read) ||
      (at_limit && !agenda.reached(account, names.front() + std::chrono::minutes(1))) ||
      !agenda.enter(account, method_for(write), turn.since)) {
    return false;
  }
  if (!refresh(turn)) {
    progress.reserved = method_for(write);
    agenda.occupy(account, progress.reserved);
    return true;
  }
  const auto done = [this, account, &attempts, half = write.half,
                     repeated = repetitions(turn.user.history, write)](bool succeeded) {
    if (succeeded) bench_.context.count(half == kName ? "persona_names_set" : "persona_photos_set");
    if (succeeded && repeated > 1)
      attempts.retry_at = bench_.now() + work::backoff(repeated, std::chrono::minutes(1));
    bench_.agenda.wake(account, kStatusLane);
  };
  if (!calls_.write(turn, write, attempts, done)) {
    attempts.fail(bench_.now());
    attempts.error = "the picture has not reached this peer";
    agenda.wake(account);
    return false;
  }
  if (at_limit) names.erase(names.begin());
  if (write.half == kName) names.push_back(bench_.now());
  progress.verify_at.reset();
  return true;
}

// Handles what no event announces: a missing echo, a status that expires, and missed events.
void Applier::watch(const PersonaTurn& turn) {
  Progress& progress = progress_of(turn.account);
  const auto until_expiry = turn.user.history.latest().expires - bench_.context.slack_time();
  if (until_expiry.count() > 0) bench_.agenda.wake_after(turn.account, until_expiry);
  if (turn.plan.awaits_echo) {
    if (!progress.verify_at) progress.verify_at = bench_.now() + kEchoTimeout;
    if (bench_.agenda.reached(turn.account, *progress.verify_at)) read(turn, kGetProfile);
  } else {
    progress.verify_at.reset();
    if (bench_.agenda.reached(turn.account, progress.sweep_at)) read(turn, kSweepLane);
  }
}

}  // namespace slack::persona
