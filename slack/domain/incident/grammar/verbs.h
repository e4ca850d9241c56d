// The verb table. It drives parsing, the help pages and the manual.
#pragma once

#include <span>
#include <string_view>
#include <variant>
#include <vector>

#include "slack/domain/incident/grammar/readers.h"

namespace slack::incident::grammar {

// How a verb is read if it need not come first in the line, or is `add`.
enum class Shape {
  // Task numbers, users and a status in any order. See task_phrase.h.
  kAction,
  kChange,
  kShow,
  kEdit,
  kAssign,
  kUnassign,
  kReassign,
  // Other forms.
  kDescription,  // See description.h.
  kLead,         // See read_lead().
  kPager,        // See read_pager_command().
  kSteering,     // See read_steering().
  kCorrection,   // See read_correction().
  kLabel,        // See read_label_command().
  kFollowUp,     // See read_follow_up_command().
  kPrevious,     // See after_previous().
  kOwn,          // The verb's row has a CallReader or Shows.
};

using CallReader = Match (*)(const Call&);

// A verb without arguments that shows a report.
struct Shows {
  Report report;
  std::string_view fillers{};  // Words that may follow the verb.
};

enum class Section { kTasks, kIncident, kCorrections, kPaging, kOther };

struct Verb {
  Section section;
  std::variant<Shape, CallReader, Shows> syntax;
  // Separated by spaces. The first is the verb's name and its help topic.
  std::string_view names;
  // Further names that are also common in prose. They count only before tasks that exist.
  std::string_view synonyms;
  std::string_view usage;  // Forms without the slash command, separated by ';'.
  std::string_view summary;
  std::string_view details{};
  Action action = Action::kDone;  // Of a kAction verb.

  [[nodiscard]] std::string_view name() const { return names.substr(0, names.find(' ')); }
  [[nodiscard]] Shape shape() const {
    return std::holds_alternative<Shape>(syntax) ? std::get<Shape>(syntax) : Shape::kOwn;
  }
  [[nodiscard]] bool takes_tasks() const { return shape() <= Shape::kReassign; }
  // Returns nothing if the arguments do not fit, or if `syntax` is a Shape.
  [[nodiscard]] Match read(const Call& call) const;
};

[[nodiscard]] std::span<const Verb> verbs();

// The verbs that have `word` as a name or synonym, those with it as a name first.
[[nodiscard]] std::span<const Verb* const> verbs_called(std::string_view word);

// The verb names that `word` misses by one edit.
[[nodiscard]] std::vector<std::string_view> names_near(std::string_view word);

[[nodiscard]] std::string_view name_of(Action action);
[[nodiscard]] std::string_view name_of(Report report);

// Splits a list of the table at `separator`.
[[nodiscard]] std::vector<std::string_view> split(std::string_view list, char separator);

}  // namespace slack::incident::grammar
