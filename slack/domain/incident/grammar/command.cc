#include "slack/domain/incident/grammar/command.h"

#include <algorithm>

#include "slack/base/text/ascii.h"
#include "slack/domain/incident/grammar/verbs.h"

namespace slack::incident {
namespace {

constexpr std::size_t kRefDigitsMax = 9;  // The digits of kTaskNumberMax.
constexpr std::size_t kRefIdCharsMax = 16;

bool is_task_id_prefix(std::string_view text) {
  const auto hex = [](char c) { return is_digit(c) || (c >= 'a' && c <= 'f'); };
  return !text.empty() && text.size() <= kRefIdCharsMax &&
         std::all_of(text.begin(), text.end(), hex);
}

template <class... Types>
bool holds_any_of(const Command& command) {
  return (std::holds_alternative<Types>(command) || ...);
}

struct VerbNamer {
  template <class T>
  std::string_view operator()(const T&) const {
    return T::kVerb;
  }
  std::string_view operator()(const TaskAction& command) const {
    return grammar::name_of(command.action);
  }
  std::string_view operator()(const PagerCommand& command) const {
    return PagerCommand::kVerbs[static_cast<std::size_t>(command.kind)];
  }

  std::string_view operator()(const SteerPage& command) const {
    constexpr std::string_view kSteeringVerbs[] = {"escalate", "reassign", "unack", "cancel-page"};
    return kSteeringVerbs[static_cast<std::size_t>(command.kind)];
  }

  std::string_view operator()(const ShowTimeline& command) const {
    return command.task ? "history" : "timeline";
  }

  std::string_view operator()(const SetIncident& command) const {
    if (command.phase == kResolved) return "resolve";
    if (command.phase || command.update) return "status";
    if (command.severity) return "sev";
    return command.lead ? "lead" : "title";
  }

  std::string_view operator()(const Show& command) const {
    return grammar::name_of(command.report);
  }
};

}  // namespace

std::string to_text(const TaskRef& task) {
  std::string out = std::to_string(task.number);
  if (task.suffix != 0) out += task.suffix;
  if (!task.id.empty()) out += '-' + task.id;
  return out;
}

std::optional<TaskRef> parse_ref(std::string_view word) {
  if (word.starts_with('#')) word.remove_prefix(1);
  if (word.empty() || !is_digit(word.front())) return std::nullopt;
  TaskRef ref;
  if (const std::size_t dash = word.find('-'); dash != std::string_view::npos) {
    ref.id = to_lower(word.substr(dash + 1));
    word = word.substr(0, dash);
    // Without a suffix, as in "7-10", the word is a range.
    if (!is_task_id_prefix(ref.id) || !is_letter(word.back())) return std::nullopt;
  }
  if (is_letter(word.back())) {
    ref.suffix = to_lower(word.back());
    word.remove_suffix(1);
  }
  if (word.size() > kRefDigitsMax) return std::nullopt;
  for (const char c : word) {
    if (!is_digit(c)) return std::nullopt;
    ref.number = ref.number * 10 + static_cast<std::uint32_t>(c - '0');
  }
  if (ref.number == 0) return std::nullopt;
  return ref;
}

const TypedTime* typed_time_in(const Command& command) {
  if (const auto* show = std::get_if<ShowPast>(&command)) return &show->time;
  if (const auto* set = std::get_if<SetTime>(&command)) return &set->time;
  const auto* note = std::get_if<Note>(&command);
  return note != nullptr && note->at ? &*note->at : nullptr;
}

bool is_answer(const Command& command) {
  return holds_any_of<Acknowledge, Snooze, SteerPage>(command);
}

std::string page_named_in(const Command& command) {
  if (const auto* snooze = std::get_if<Snooze>(&command)) return snooze->page_for;
  if (const auto* steer = std::get_if<SteerPage>(&command)) return steer->page_for;
  const auto* ack = std::get_if<Acknowledge>(&command);
  return ack == nullptr ? "" : ack->page_for;
}

Command for_page(Command answer, const std::string& name) {
  if (auto* ack = std::get_if<Acknowledge>(&answer)) ack->page_for = name;
  if (auto* steer = std::get_if<SteerPage>(&answer)) steer->page_for = name;
  if (auto* snooze = std::get_if<Snooze>(&answer))
    *snooze = {snooze->duration, Snooze::Subject::kPages, name};
  return answer;
}

bool is_change(const Command& command) {
  return holds_any_of<Add, Update, TaskAction, Note, RunPlaybook, Undo, Declare, SetIncident,
                      ReopenIncident, SetTime, SetMark, ChangeNote, AddToPostmortem, SetRole,
                      SetCall, SetService, SetLabels, SetDue, CreateTickets, Snooze, StartPage,
                      Acknowledge, SteerPage>(command);
}

std::string_view verb_of(const Command& command) { return std::visit(VerbNamer{}, command); }

}  // namespace slack::incident
