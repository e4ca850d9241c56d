#include "slack/incident/view/task_lines.h"

#include <algorithm>

#include "slack/incident/view/phrases.h"
#include "slack/outbound/mrkdwn.h"

namespace slack::incident {
namespace {

constexpr std::size_t kPeopleShownMax = 10;  // Ten names of 80 characters beside such a text.
constexpr std::size_t kRivalsShownMax = 4;   // More concurrent writers than a split has sides.
constexpr std::string_view kUnknownStatusEmoji = "⚪";
constexpr std::string_view kWarning = "⚠️";

std::string people_phrase(const Task& task) {
  std::string out;
  std::size_t shown = 0;
  std::size_t hidden = 0;
  for (const Assignee& person : task.people) {
    if (!person.assigned()) continue;
    if (shown == kPeopleShownMax) {
      ++hidden;
      continue;
    }
    out.append(shown == 0 ? "" : ", ").append(mention(person.user));
    ++shown;
  }
  if (hidden > 0) out += " and " + std::to_string(hidden) + " more";
  return out;
}

}  // namespace

std::string count_of(std::size_t count, std::string_view noun) {
  return std::to_string(count) + ' ' + std::string(noun) + (count == 1 ? "" : "s");
}

std::string task_line(const Task& task, const StatusSet& statuses, std::size_t text_chars_max) {
  const std::string_view name = task.status_name(statuses);
  const Status* status = statuses.find(name);
  constexpr std::size_t kMarksExpected = 64;  // Beside the text, so that most lines grow once.
  std::string out;
  out.reserve(task.text.value().size() + kMarksExpected);
  out.append(status == nullptr ? kUnknownStatusEmoji : std::string_view(status->emoji));
  out.append(" *#").append(task.label()).append("* ");
  append_shown(out, task.text.value(), text_chars_max);
  out.append(" · ").append(value_phrase(Subject::kStatus, "", name));
  const std::string people = people_phrase(task);
  if (!people.empty()) out.append(" · ").append(people);
  return out;
}

std::string conflict_line(const Task& task, Subject subject, std::string_view user,
                          const Field& field) {
  std::string out(kWarning);
  out.append(" #").append(task.label()).append(" has ");
  out.append(count_of(field.rivals.size() + 1, "value")).append(": ");
  const auto by = [&](const crdt::Leaf& leaf) {
    return value_phrase(subject, user, leaf.value) + " by " + mention(leaf.stamp.author);
  };
  out.append(by(*field.shown)).append(" (shown)");
  for (std::size_t i = 0; i < std::min(field.rivals.size(), kRivalsShownMax); ++i) {
    out.append(", ").append(by(*field.rivals[i]));
  }
  return out.append(". To settle it, set it again.");
}

}  // namespace slack::incident
