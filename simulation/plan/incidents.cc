#include "simulation/plan/incidents.h"

#include <re2/re2.h>

#include <algorithm>
#include <map>

#include "simulation/core/line_fields.h"
#include "simulation/core/random_stream.h"
#include "simulation/plan/commands.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/re2_view.h"
#include "slack/fake/workspace.h"

namespace simulation {
namespace {

constexpr Duration kIncidentStepEvery = 2s;
constexpr Duration kIncidentStepsBegin = 2s;   // After the settings have been stored.
constexpr std::uint64_t kCreatedChannels = 2;  // The first ones that the app creates get steps.

constexpr Duration kSectionBurstEvery = 20s;

constexpr std::string_view kTaskUpdates =
    "task.edited task.status_changed task.reopened task.assigned task.unassigned";
constexpr std::string_view kDeclaration =
    "incident.renamed incident.severity_changed incident.lead_changed playbook.applied task.added "
    "task.assigned task.restored";
constexpr std::string_view kPhaseChanges =
    "incident.phase_changed incident.reopened incident.marked update.posted";
constexpr std::string_view kResolution =
    "incident.resolved followup.created incident.resolution_corrected";
constexpr IncidentVerb kUndo{"undo", ""};
constexpr IncidentVerb kImpact{"impact: users saw {key}", "postmortem.edited", 0};
constexpr IncidentVerb kCause{"cause: a fault in {key}", "postmortem.edited", 0};

constexpr IncidentVerb kIncidentVerbs[] = {
    {"{task} !red {user}", kTaskUpdates, 3},
    {"{task} !green", kTaskUpdates, 3},
    {"{task} -{user}", kTaskUpdates},
    {"{task}: text {key}", kTaskUpdates, 2},
    {"add job {key} {user}", "task.added task.assigned", 4},
    {"add first {key}\\nsecond {key}", "task.added"},
    {"done {task}", "task.finished task.status_changed", 2},
    {"cancel {task}", "task.finished task.status_changed"},
    {"reopen {task}", "task.reopened task.status_changed", 2},
    {"take {task}", "task.assigned"},
    {"drop {task}", "task.unassigned"},
    {"assign {task} {user}\\ntop {task}", "task.assigned task.moved"},
    {"remove {task}", "task.removed"},
    {"restore {task}", "task.restored", 2},
    {"top {task}", "task.moved"},
    {"note seen {key}", "note.added"},
    {"note {task} seen {key}", "note.added"},
    {"note at 3m ago: seen {key}", "note.added"},
    {"edit note {task}: corrected {key}", "note.edited"},
    {"remove note {task}", "note.removed"},
    {"undo", "", 3},
    {"declare Outage {key} sev 3", kDeclaration, 5},
    {"declare --new Outage {key} sev 1 {user}", kDeclaration},
    {"declare --private Outage {key}", kDeclaration},
    {"title: Outage {key}", "incident.renamed", 2},
    {"sev 1", kDeclaration},
    {"sev 2", "incident.severity_changed"},
    {"lead {user}", "incident.lead_changed", 2},
    {"lead none", "incident.lead_changed"},
    {"role comms {user}", "incident.role_changed"},
    {"status identified", kPhaseChanges},
    {"status monitoring news {key}", kPhaseChanges},
    {"update: news {key}", "update.posted", 2},
    {"resolve", kResolution, 4},
    {"reopen", "incident.reopened incident.marked", 2},
    {"started 9m ago", "incident.start_corrected"},
    {"started yesterday 9:00", "incident.start_corrected"},
    {"detected 5m ago", "incident.detection_corrected"},
    {"resolved 1m ago", kResolution},
    {"mark as drill", "incident.marked"},
    {"mark as false alarm", "incident.marked incident.resolved followup.created"},
    {"mark as real", "incident.marked", 2},
    {"previous done {task}", "task.finished task.status_changed"},
    {"snooze 1m", "reminders.snoozed"},
    {"playbook rollback", "playbook.applied task.added task.assigned task.restored"},
    {"press Undo", "", 2},
    {"press Undo it", ""},
    {"press Redo", ""},
    {"press Done", "task.finished task.status_changed"},
    {"press Take the lead", "incident.lead_changed"},
    {"press-dm Use mine", ""},
    {"press-dm Drop", "task.unassigned"},
    {"pin {task}", "message.pinned", 2},
    {"unpin {task}", "message.unpinned"},
    kImpact,
    kCause,
};

class Responders {
 public:
  explicit Responders(const Options& options) : options_(options) {
    for (const IncidentVerb& verb : kIncidentVerbs) verbs_.insert(verbs_.end(), verb.weight, &verb);
  }

  std::vector<Command> draw() {
    for (Time at = kIncidentStepsBegin; at < options_.length;
         at += random_.exponential(kIncidentStepEvery)) {
      const std::string channel = draw_channel();
      const IncidentVerb& verb = *random_.pick(verbs_);
      const std::uint64_t task =
          1 + random_.below(std::clamp<std::uint64_t>(added_[channel], 1, 4));
      add(at, channel, verb, task);
      if (verb.pattern == "reopen" && random_.chance(2, 3)) {
        at = undo_last();
        continue;
      }
      // A second user changes the same thing at almost the same time.
      if (random_.chance(1, 6)) add(at += random_.between(0ms, 20ms), channel, verb, task);
    }
    for (Time at = kIncidentStepsBegin + random_.exponential(kSectionBurstEvery);
         at < options_.length; at += random_.exponential(kSectionBurstEvery)) {
      add_section_burst(at);
    }
    std::erase_if(steps_, [&](const Command& step) { return step.at >= options_.length; });
    std::ranges::stable_sort(steps_, {}, &Command::at);
    return std::move(steps_);
  }

 private:
  std::string draw_channel() {
    return random_.chance(1, 6) ? "CNEW" + std::to_string(1 + random_.below(kCreatedChannels))
                                : incident_channel(random_.below(options_.incidents));
  }

  // The user of the last step undoes it. Returns when.
  Time undo_last() {
    const Command last = steps_.back();
    add(last.at + random_.between(1s, 3s), last.channel, kUndo, 1);
    steps_.back().user = last.user;
    return steps_.back().at;
  }

  // Several users write one section, often before their peers have heard from each other.
  void add_section_burst(Time at) {
    const std::string channel = draw_channel();
    const IncidentVerb& verb = random_.chance(2, 3) ? kImpact : kCause;
    for (std::uint64_t left = random_.between(2, 5); left > 0; --left) {
      add(at, channel, verb, 1);
      if (random_.chance(1, 6)) undo_last();
      at += random_.between(0us, random_.pick(std::vector<Duration>{5ms, 5ms, 2s, 10s}));
    }
  }

  void add(Time at, const std::string& channel, const IncidentVerb& verb, std::uint64_t task) {
    Command step{at, steps_.size() + 1, responder(random_.below(kResponders)), channel};
    step.text = verb.pattern;
    fill(step.text, "{key}", 'k' + std::to_string(step.trigger) + 'x');
    fill(step.text, "{task}", std::to_string(task));
    fill(step.text, "{user}", "<@" + responder(random_.below(kResponders)) + '>');
    if (step.text.starts_with("add ")) ++added_[channel];
    const bool typed = !step.text.starts_with("press") && !verb.prefix().ends_with("pin ");
    if (typed) step.text.insert(0, random_.chance(1, 4) ? "@app " : "/ir ");
    NodeIndex node = random_.below(options_.nodes);
    for (std::size_t i = 0; i < slack::fake::kAttemptsMax; ++i) {
      step.attempts.push_back({0us, (node + i) % options_.nodes, i > 0 && signed_again()});
    }
    for (std::uint64_t left = random_.between(1, 2); left > 0; --left) {
      node = (node + 1) % options_.nodes;
      const Duration longest = random_.pick(std::vector<Duration>{10ms, 2s, 2s, 90s});
      const Duration after = std::min(random_.between(0us, longest), options_.length - at);
      step.duplicates.push_back({std::max(after, 0us), node, signed_again()});
    }
    steps_.push_back(std::move(step));
  }

  static void fill(std::string& text, std::string_view placeholder, const std::string& value) {
    for (auto at = text.find(placeholder); at != std::string::npos; at = text.find(placeholder)) {
      text.replace(at, placeholder.size(), value);
    }
  }

  bool signed_again() { return random_.chance(options_.signed_again_percent, 100); }

  const Options& options_;
  RandomStream random_{options_.seed, "incident steps"};
  std::vector<const IncidentVerb*> verbs_;  // Each as often as its weight says.
  std::map<std::string, std::uint64_t> added_;
  std::vector<Command> steps_;
};

}  // namespace

bool suits_incidents(FaultKind kind) {
  return kind != FaultKind::kBroken && !restores_memory(kind) && kind != FaultKind::kCorruptStore &&
         kind != FaultKind::kFarClock;
}

void add_incidents_by_chance(Options& options) {
  const bool suitable = std::ranges::all_of(options.faults, suits_incidents);
  if (!suitable || options.slack_calls == 0 || options.retention > 0us) return;
  options.incidents = RandomStream(options.seed, "incidents").between(2, 4);
}

void focus_on_incidents(Options& options) {
  std::erase_if(options.faults, [](FaultKind kind) { return !suits_incidents(kind); });
  options.slack_calls = 1;
  options.retention = 0us;
  options.command_every = 10s;
}

std::vector<Command> draw_incident_steps(const Options& options) {
  return options.incidents == 0 ? std::vector<Command>() : Responders(options).draw();
}

std::span<const IncidentVerb> incident_verbs() { return kIncidentVerbs; }

bool is_handwritten(const Command& step) {
  static const RE2 kGenerated([] {
    std::string forms;
    for (const IncidentVerb& verb : kIncidentVerbs) {
      forms.append(forms.empty() ? "" : "|").append(RE2::QuoteMeta(slack::re2_view(verb.pattern)));
    }
    RE2::GlobalReplace(&forms, R"(\\\{key\\\})", "k[0-9]+x");
    RE2::GlobalReplace(&forms, R"(\\\{task\\\})", "[1-4]");
    RE2::GlobalReplace(&forms, R"(\\\{user\\\})", "<@UI[1-4]>");
    return "(/ir |@app )?(" + forms + ')';
  }());
  return !RE2::FullMatch(step.text, kGenerated);
}

const IncidentVerb& verb_of_step(const Command& step) {
  static constexpr IncidentVerb kHandwritten{};
  if (is_handwritten(step)) return kHandwritten;
  std::string_view text = step.text;
  if (text.starts_with("/ir ") || text.starts_with("@app ")) text.remove_prefix(text.find(' ') + 1);
  // Several verbs can share a prefix. The first of them allows the events of all.
  const IncidentVerb* best = &kIncidentVerbs[0];
  for (const IncidentVerb& verb : kIncidentVerbs) {
    const bool longer = verb.prefix().size() > best->prefix().size();
    if (longer && text.starts_with(verb.prefix())) best = &verb;
  }
  return *best;
}

std::optional<SectionParagraph> paragraph_of_step(const Command& step) {
  if (verb_of_step(step).events != kImpact.events) return std::nullopt;
  const std::size_t begin = step.text.find(' ') + 1;
  const std::size_t colon = step.text.find(": ");
  return SectionParagraph{step.text.substr(begin, colon - begin), step.text.substr(colon + 2)};
}

std::string responder(std::uint64_t index) { return "UI" + std::to_string(index + 1); }

std::string incident_channel(std::uint64_t index) { return "CI" + std::to_string(index + 1); }

bool has_incident_channel(const Options& options, std::string_view channel) {
  for (std::uint64_t i = 0; i < options.incidents; ++i) {
    if (channel == incident_channel(i)) return true;
  }
  return options.incidents > 0 && channel.starts_with("CNEW");
}

std::string incident_step_text(std::string_view written) {
  static const RE2 kOtherForms(R"((@app|press|press-dm)(\s.*)?|(un)?pin\s+\S+)");
  if (!RE2::FullMatch(slack::re2_view(written), kOtherForms))
    return "/ir " + std::string(without_slash_command(written));
  const std::string how(slack::take_word(written));
  return how + ' ' + std::string(written);
}

bool is_of_incident_workload(std::string_view name) {
  name.remove_prefix(name.rfind('/') + 1);  // Removes nothing if there is no slash.
  return name.starts_with("CI") || name.starts_with("CNEW") || name.starts_with("new");
}

std::string description_of_incident_step(const Command& step) {
  std::string text = step.user + " in " + step.channel + ": \"" + step.text + "\", sent to ";
  text += letter_of(step.attempts.front().node);
  for (const Delivery& again : step.duplicates) {
    text.append(" and after ").append(to_text(again.after)).append(" to ");
    text += letter_of(again.node);
  }
  return text;
}

}  // namespace simulation
