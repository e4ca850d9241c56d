#include "simulation/plan/commands.h"

#include <re2/re2.h>

#include <algorithm>
#include <array>
#include <map>

#include "simulation/core/line_fields.h"
#include "simulation/core/random_stream.h"
#include "slack/base/text/ascii.h"
#include "slack/fake/workspace.h"

namespace simulation {
namespace {

// Commands stop this long before the end, so that all are answered.
constexpr Duration kLastAnswers = 1s;
constexpr std::uint64_t kBurstMax = 4;  // Users who change one task at once.
constexpr Duration kBurstSpread = 400ms;
constexpr Duration kBurstClose = 15ms;  // Shorter than a change takes to replicate.
constexpr std::size_t kCommandsAfterHealing = 3;
// This long after healing, permanent faults have begun and no call to Slack is in flight.
constexpr Duration kAllSettled = 35s;
constexpr Duration kDeliveryDelayMax = 3s;  // Slack waits no longer for an answer.
constexpr Duration kLateMin = 20s;
// The usual time from seeing the board to pressing a button.
constexpr Duration kFreshBoardAgeMax = 5s;
constexpr Duration kStaleBoardAgeMax = 2min;    // For a screen that has stopped updating.
constexpr std::uint64_t kTasksPerChannel = 16;  // An incident has 12 to 24.

constexpr std::array kStatuses{"red", "yellow", "green", "assigned", "done", "canceled"};

class CommandPlanner {
 public:
  explicit CommandPlanner(const Options& options)
      : options_(options),
        random_(options.seed, "people"),
        delay_random_(options.seed, "travel"),
        button_random_(options.seed, "buttons") {}

  std::vector<Command> draw() {
    const Time end = options_.length - kLastAnswers;
    for (Time at = random_.exponential(options_.command_every); at < end;) {
      const std::uint64_t in_burst =
          random_.chance(options_.burst_percent, 100) ? random_.between(2, kBurstMax) : 1;
      const std::string channel = "C" + std::to_string(1 + random_.below(options_.channels));
      const std::uint64_t task = draw_task(channel);
      const Duration spread = random_.chance(1, 2) ? kBurstSpread : kBurstClose;
      Time begin = at;
      for (std::uint64_t i = 0; i < in_burst; ++i) {
        const Time typed = std::min(begin + random_.between(0us, spread), end);
        commands_.push_back(draw_command(typed, channel, task));
        at += random_.exponential(options_.command_every);
        if (spread == kBurstSpread) begin = at;
      }
    }
    if (options_.faults.contains(FaultKind::kBroken)) draw_after_healing();
    std::stable_sort(commands_.begin(), commands_.end(),
                     [](const Command& a, const Command& b) { return a.at < b.at; });
    return std::move(commands_);
  }

 private:
  // Returns a task number that probably exists by now.
  std::uint64_t draw_task(const std::string& channel) {
    return 1 + random_.below(std::max<std::uint64_t>(1, added_[channel]));
  }

  // Adds commands that the remaining nodes must handle after a minority has failed permanently.
  void draw_after_healing() {
    for (std::size_t i = 0; i < kCommandsAfterHealing; ++i) {
      const std::string channel = "C" + std::to_string(1 + random_.below(options_.channels));
      Command command = new_command(options_.length + kAllSettled + i * 1s, channel);
      command.text = draw_add(channel);
      commands_.push_back(std::move(command));
    }
  }

  Command draw_command(Time at, const std::string& channel, std::uint64_t task) {
    Command command = new_command(at, channel);
    command.text = draw_text(channel, std::to_string(task));
    if (!command.text.starts_with("add ")) draw_press(command, task);
    if (delay_random_.chance(options_.late_percent, 100)) {
      const Duration longest = options_.length - at;
      command.attempts.front().after =
          std::min(delay_random_.between(50ms, kDeliveryDelayMax), longest);
    }
    if (random_.chance(options_.duplicated_percent, 100)) {
      command.duplicates.push_back({draw_delay(at), random_.below(options_.nodes), signed_again()});
    }
    return command;
  }

  // Draws the user and the nodes to try. The text is left empty.
  Command new_command(Time at, const std::string& channel) {
    Command command;
    command.at = at;
    command.trigger = ++triggers_;
    command.user = draw_user();
    command.channel = channel;
    // The load balancer usually hashes by channel.
    const NodeIndex home = std::stoull(channel.substr(1)) % options_.nodes;
    const NodeIndex first = random_.chance(1, 2) ? random_.below(options_.nodes) : home;
    for (std::size_t i = 0; i < slack::fake::kAttemptsMax; ++i) {
      const NodeIndex node = (first + i + (i > 0 ? random_.below(2) : 0)) % options_.nodes;
      command.attempts.push_back({0us, node, i > 0 && signed_again()});
    }
    return command;
  }

  // Sometimes turns the command into a button press.
  void draw_press(Command& command, std::uint64_t task) {
    if (options_.slack_calls == 0 || !button_random_.chance(options_.pressed_percent, 100)) return;
    const Duration longest = button_random_.chance(1, 2) ? kFreshBoardAgeMax : kStaleBoardAgeMax;
    command.board_age = std::min(button_random_.between(0us, longest), command.at);
    command.text = (button_random_.chance(1, 4) ? "take " : "done ") + std::to_string(task);
  }

  // Draws the delay of a duplicate. It comes at once, or minutes later as when Slack missed the
  // answer.
  Duration draw_delay(Time at) {
    if (!random_.chance(1, 3)) return random_.exponential(500ms);
    return std::min(random_.between(kLateMin, redelivery_delay_max(options_)),
                    std::max(0us, options_.length - at));
  }

  bool signed_again() { return random_.chance(options_.signed_again_percent, 100); }
  std::string draw_user() { return "U" + std::to_string(1 + random_.below(options_.people)); }
  std::string status() { return std::string("!") + kStatuses.at(random_.below(kStatuses.size())); }

  std::string draw_text(const std::string& channel, const std::string& task) {
    const bool few = added_[channel] < kTasksPerChannel;
    const std::uint64_t roll = random_.below(few ? 100 : 78);
    if (added_[channel] == 0 || roll >= 70) return draw_add(channel);
    if (roll < 28) return task + " " + status();
    if (roll < 35) return task + ": text " + std::to_string(triggers_) + " of " + channel;
    if (roll < 42) return task + " <@" + draw_user() + ">";
    if (roll < 46) return task + " -<@" + draw_user() + ">";
    if (roll < 51) return "done " + task;
    if (roll < 55) return "reopen " + task;
    if (roll < 58) return "cancel " + task;
    if (roll < 63) return "take " + task;
    if (roll < 65) return "drop " + task;
    if (roll < 66) return task + static_cast<char>('a' + random_.below(options_.nodes)) + " !done";
    return roll < 68 ? "list all" : "";
  }

  std::string draw_add(const std::string& channel) {
    ++added_[channel];
    std::string text = "add job " + std::to_string(triggers_) + " of " + channel;
    if (random_.chance(1, 2)) text += " <@" + draw_user() + ">";
    if (random_.chance(1, 4)) text += " " + status();
    return text;
  }

  const Options& options_;
  RandomStream random_;
  RandomStream delay_random_;
  RandomStream button_random_;
  std::map<std::string, std::uint64_t> added_;
  std::uint64_t triggers_ = 0;
  std::vector<Command> commands_;
};

}  // namespace

std::vector<Command> draw_commands(const Options& options) {
  return CommandPlanner(options).draw();
}

bool is_predictable(const Command& command) {
  static const RE2 kForms(
      R"(|list( all)?|(done|reopen|cancel|take|drop) \d+[a-z]?|\d+:( [[:alnum:]]+)+|)"
      R"((add( [[:alnum:]]+)+( <@U\d+>)?|\d+[a-z]?( -?<@U\d+>)?))"
      R"(( !(red|yellow|green|assigned|done|canceled))?)");
  return RE2::FullMatch(command.text, kForms);
}

std::string_view without_slash_command(std::string_view text) {
  for (auto rest = text; slack::equal_ignoring_case(slack::take_word(rest), "/ir");) text = rest;
  return text;
}

std::string with_line_breaks(std::string text) {
  for (auto at = text.find("\\n"); at != std::string::npos; at = text.find("\\n", at)) {
    text.replace(at, 2, "\n");
  }
  return text;
}

}  // namespace simulation
