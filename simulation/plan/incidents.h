// Draws the incident workload of a plan: every command that changes an incident or its tasks.
//
// A step is a Command whose text has one of these forms. "\n" in the text stands for a line break.
//
//   /ir TEXT         a slash command
//   @app TEXT        a mention
//   press LABEL      the newest button with this label that the user sees in the channel
//   press-dm LABEL   the same in the user's DM with the app
//   pin N, unpin N   the channel's Nth sample message
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "simulation/plan/plan.h"

namespace simulation {

inline constexpr std::uint64_t kResponders = 4;  // Few users collide often.
inline constexpr std::string_view kAnnouncementsChannel = "CANNOUNCE";

// Whether runs with the workload may have this fault. The others leave the cluster without one
// healed state, or make every pending notice expire.
[[nodiscard]] bool suits_incidents(FaultKind kind);

// Adds the workload to the seeds that suit it. Their commands, orders and faults stay the same.
void add_incidents_by_chance(Options& options);
// Makes it the main workload: removes unsuitable faults, retention and most other commands.
void focus_on_incidents(Options& options);

[[nodiscard]] std::vector<Command> draw_incident_steps(const Options& options);

struct IncidentVerb {
  // {key} is unique to the step, {task} is a task number and {user} is a mention.
  std::string_view pattern;
  std::string_view events;   // The names of the events that it may cause. Empty allows any.
  std::uint64_t weight = 1;  // 0 for the verbs of the postmortem, which are drawn in bursts.

  // The text that every step of this verb starts with.
  [[nodiscard]] std::string_view prefix() const { return pattern.substr(0, pattern.find('{')); }
};
[[nodiscard]] std::span<const IncidentVerb> incident_verbs();
// Whether the step fits no verb's pattern, so that the checkers cannot predict its events.
[[nodiscard]] bool is_handwritten(const Command& step);
// Returns the verb with the longest matching prefix. A handwritten step may cause any event.
[[nodiscard]] const IncidentVerb& verb_of_step(const Command& step);

struct SectionParagraph {
  std::string section;
  std::string text;
};
// Returns what the step adds to a postmortem, if anything.
[[nodiscard]] std::optional<SectionParagraph> paragraph_of_step(const Command& step);

// "UI1" and "CI1" for index 0.
[[nodiscard]] std::string responder(std::uint64_t index);
[[nodiscard]] std::string incident_channel(std::uint64_t index);
// Whether a run with these options has the channel, or may create it.
[[nodiscard]] bool has_incident_channel(const Options& options, std::string_view channel);
// Whether a channel id or a document key belongs to this workload.
[[nodiscard]] bool is_of_incident_workload(std::string_view name);

// Returns the text in one of the forms above. Text in no such form is a slash command.
[[nodiscard]] std::string incident_step_text(std::string_view written);

[[nodiscard]] std::string description_of_incident_step(const Command& step);

}  // namespace simulation
