#include "simulation/scenario/retarget.h"

#include <algorithm>

#include "slack/domain/incident/grammar/grammar.h"

namespace simulation {
namespace {

namespace ir = slack::incident;

// Returns the task's key, or "". The number "7" also means "7b".
std::string task_called(const VisibleIncident& incident, const ir::TaskRef& ref) {
  std::string found;
  for (const auto& [key, number] : incident.task_numbers) {
    const ir::TaskRef label = ir::parse_ref(number).value();
    if (label == ref) return key;
    if (label.number == ref.number && (ref.suffix == 0 || label.suffix == 0)) found = key;
  }
  return found;
}

ir::Command command_as_read_in(const VisibleIncident& incident, const std::string& text) {
  const auto has_task = [&](const ir::TaskRef& ref) { return !task_called(incident, ref).empty(); };
  return ir::parse(text, {.has_task = has_task}).front();
}

std::span<ir::TaskRef> tasks_changed_by(ir::Command& command) {
  if (auto* update = std::get_if<ir::Update>(&command)) return update->tasks;
  if (auto* action = std::get_if<ir::TaskAction>(&command)) return action->tasks;
  if (auto* due = std::get_if<ir::SetDue>(&command)) return due->tasks;
  if (auto* tickets = std::get_if<ir::CreateTickets>(&command)) return tickets->tasks;
  auto* note = std::get_if<ir::Note>(&command);
  if (note != nullptr && note->task) return {&*note->task, 1};
  return {};
}

// Returns the key of the note that has changed, or else of one that had the new text already.
std::string note_changed_by(const ir::ChangeNote& change, const VisibleIncident& before,
                            const VisibleIncident& after) {
  std::string found;
  for (const auto& [key, note] : before.notes) {
    if (!after.notes.contains(key) || after.notes.at(key).text != note.text) return key;
    if (note.text == change.text) found = key;
  }
  return found;
}

}  // namespace

std::optional<std::string> retargeted(const std::string& text,
                                      const std::vector<VisibleIncident>& own,
                                      const std::vector<VisibleIncident>& own_after,
                                      const std::vector<VisibleIncident>& single) {
  const std::optional<std::string> for_previous = ir::after_previous(text);
  if (single.empty()) return text;
  const std::size_t skipped = for_previous ? 1 : 0;
  if (for_previous && own.size() < 2) return std::nullopt;
  const VisibleIncident chosen = own.empty() ? VisibleIncident{} : own[own.size() - 1 - skipped];
  const std::size_t index = own.empty() ? 0 : std::min(own.size() - skipped, single.size()) - 1;
  const VisibleIncident& target = single[index];

  std::string words = for_previous.value_or(text);
  ir::Command command = command_as_read_in(chosen, words);
  // `ticket all` means the tasks that its sender could see.
  if (auto* all = std::get_if<ir::CreateTickets>(&command); all != nullptr && all->tasks.empty()) {
    for (const auto& [key, number] : chosen.task_numbers)
      all->tasks.push_back(ir::parse_ref(number).value());
  }
  for (ir::TaskRef& ref : tasks_changed_by(command)) {
    const auto same = target.task_numbers.find(task_called(chosen, ref));
    if (same == target.task_numbers.end()) return std::nullopt;
    ref = ir::parse_ref(same->second).value();
  }
  if (auto* change = std::get_if<ir::ChangeNote>(&command); change != nullptr && !own.empty()) {
    const auto same =
        target.notes.find(note_changed_by(*change, chosen, own_after.at(own.size() - 1 - skipped)));
    if (same == target.notes.end()) return std::nullopt;
    change->note = same->second.id;
  }
  if (command != command_as_read_in(target, words)) {
    if (std::holds_alternative<ir::Ask>(command)) return std::nullopt;
    words = ir::to_text(command);
  }
  const std::size_t later = single.size() - 1 - index;
  if (later == 0) return words;
  if (!ir::is_change(command) || std::holds_alternative<ir::Declare>(command)) return text;
  return later == 1 ? std::optional("previous " + words) : std::nullopt;
}

}  // namespace simulation
