// The verb table. It drives parsing, the help pages and the manual.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "slack/domain/incident/grammar/command.h"

namespace slack::incident::grammar {

// The arguments that a verb takes. Each shape has one reader.
enum class Shape {
  // Task numbers, users and a status in any order. See task_phrase.h.
  kAction,
  kChange,
  kShow,
  kEdit,
  kAssign,
  kUnassign,
  kReassign,
  // Arguments that follow the verb. See readers.h.
  kDescription,
  kFilter,
  kNote,
  kHistory,
  kDeclaration,
  kSeverity,
  kTitle,
  kLead,
  kRole,
  kCall,
  kPhase,
  kStatusUpdate,
  kPublication,
  kResolution,
  kPlaybook,
  kDuration,
  kFormat,
  kTopic,
  kPeriod,
  kMoment,
  kPage,
  kOnCall,
  kPager,       // See read_pager_command().
  kSteering,    // See read_steering().
  kCorrection,  // See read_correction().
  kPrevious,    // See after_previous().
  // No arguments.
  kAcknowledge,
  kReopen,
  kUndo,
  kSettings,
  kHealth,
  kIncidents,
  kNotes,
  kFollowUps,
  kWeb,
};

enum class Section { kTasks, kIncident, kCorrections, kPaging, kOther };

struct Verb {
  Section section;
  Shape shape;
  // Separated by spaces. The first is the verb's name and its help topic.
  std::string_view names;
  // Further names that are also common in prose. They count only before tasks that exist.
  std::string_view synonyms;
  std::string_view usage;  // Forms without the slash command, separated by ';'.
  std::string_view summary;
  std::string_view details{};
  Action action = Action::kDone;  // Of a kAction verb.

  [[nodiscard]] std::string_view name() const { return names.substr(0, names.find(' ')); }
  [[nodiscard]] bool takes_tasks() const { return shape <= Shape::kReassign; }
};

[[nodiscard]] std::span<const Verb> verbs();

// The verbs that have `word` as a name or synonym, those with it as a name first.
[[nodiscard]] std::span<const Verb* const> verbs_called(std::string_view word);

// The verb names that `word` misses by one edit.
[[nodiscard]] std::vector<std::string_view> names_near(std::string_view word);

[[nodiscard]] std::string_view name_of(Action action);

// Splits a list of the table at `separator`.
[[nodiscard]] std::vector<std::string_view> split(std::string_view list, char separator);

}  // namespace slack::incident::grammar
