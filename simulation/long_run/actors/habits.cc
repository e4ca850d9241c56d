#include "simulation/long_run/actors/habits.h"

#include "simulation/long_run/story/draw_setup.h"

namespace simulation::long_run {
namespace {

using Phrases = std::vector<std::string>;

bool is_night(Time time) { return time % 24h < 6h; }

Event command(std::string text, std::string via) {
  return {.verb = Verb::kSay, .with = std::move(text), .via = std::move(via)};
}

}  // namespace

Duration Habits::delay(Duration low, Duration high) {
  return std::chrono::floor<std::chrono::seconds>(random_.between(low, high));
}

std::string Habits::someone() { return random_.pick(entry_names(ledger_.intent.file(), "people")); }

Event Habits::resolution() {
  if (random_.chance(1, 2)) return command("resolve", "alert");
  return command(random_.pick(Phrases{"resolve", kConfirmedResolution}), "incident");
}

Event Habits::first_answer(const Message& message) {
  std::string usual = message.link.empty() ? "own" : "link";
  if (message.provider == "sms") usual = "text";
  if (message.provider == "slack") usual = "slack";
  const std::string typed = random_.pick(Phrases{"alert", "alert", "own", "incident"});
  const std::uint64_t kind = random_.below(20);
  if (kind < 11) return command("ack", usual);
  if (kind < 14) return command("ack", typed);
  if (kind < 16) return command(random_.pick(Phrases{"snooze 30m", "escalate"}), usual);
  if (kind < 17) return command(random_.pick(Phrases{"snooze 10m", "snooze 4h"}), typed);
  const std::string other = someone();
  if (kind < 18)
    return command(random_.pick(Phrases{"reassign @", "escalate to @"}) + other, typed);
  if (kind < 19) return command(random_.pick(Phrases{"declare", "attach", "cancel"}), "alert");
  return resolution();
}

Event Habits::later_command() {
  const std::uint64_t kind = random_.below(10);
  if (kind < 3) return resolution();
  if (kind < 5) return command(random_.pick(Phrases{"declare", "attach"}), "alert");
  if (kind < 7) return command(random_.pick(Phrases{"add check the logs", "reopen"}), "incident");
  const std::string via = random_.pick(Phrases{"alert", "own", "incident"});
  return command(random_.pick(Phrases{"unack", "snooze 1h", "escalate", "ack"}), via);
}

std::vector<Event> Habits::react(const Message& message, const std::string& problem) {
  const std::string person = ledger_.staff.owner_of(message.contact());
  Time& unheeded_until = unheeded_until_[problem];
  if (message.at < unheeded_until || person.empty() || person.contains('/')) return {};
  const bool rings = message.volume != Message::Volume::kQuiet;
  if (random_.chance(1, 12)) unheeded_until = message.at + delay(1h, 8h);
  if (message.at < unheeded_until || random_.chance(rings && !is_night(message.at) ? 1 : 2, 4))
    return {};
  Time at = std::chrono::ceil<std::chrono::seconds>(message.at) + kLookEvery + 1s;
  const bool is_late = random_.chance(1, 10);
  at += is_late ? delay(20min, 9h) : delay(0s, 4min);
  if (!is_late) unheeded_until = at;
  std::vector<Event> events{first_answer(message)};
  while (events.size() < 4 && random_.chance(1, 3)) events.push_back(later_command());
  if (events.back().with.starts_with("resolve") && random_.chance(1, 4))
    events.push_back(command("reopen", "incident"));
  for (Event& event : events) {
    event.at = std::exchange(at, at + delay(10s, 40min));
    event.who = person;
    event.what = problem;
  }
  return events;
}

}  // namespace simulation::long_run
