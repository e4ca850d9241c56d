#include "slack/domain/incident/change/purge.h"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>

#include "crdt/types/entity.h"
#include "slack/domain/incident/model/note_versions.h"
#include "slack/domain/incident/model/restatements.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/model/work_marks.h"

namespace slack::incident {
namespace {

// Returns the task's creation time, or nullopt if it has no valid TaskHeader.
std::optional<crdt::WallTime> made_at(const crdt::Document& document, std::string_view id) {
  std::optional<crdt::WallTime> first;
  for (const crdt::Leaf& leaf : document.at(existence_path(id))) {
    const auto header = decode_task_header(leaf.value);
    if (!header) continue;
    first =
        std::min(first.value_or(crdt::WallTime(header->created)), crdt::WallTime(header->created));
  }
  return first;
}

// Calls `visit(path, time)` for each field outside the tasks that holds text or names people.
template <class Visit>
void for_each_content_field(const crdt::Document& document, Visit visit) {
  constexpr std::string_view kPrefixes[] = {"i/", "m/", kRestatementPrefix, kWorkMarkPrefix,
                                            kNoteVersionPrefix};
  for (const auto& [name, leaves] : document.groups()) {
    if (!std::ranges::contains(kPrefixes, std::string_view(name).substr(0, 2))) continue;
    for (const crdt::Leaf& leaf : leaves) {
      if (&leaf == document.winner(leaf.path)) visit(leaf.path, time_of(leaf.timestamp));
    }
  }
}

}  // namespace

std::optional<crdt::WallTime> newest_content(const crdt::Document& document) {
  std::optional<crdt::WallTime> newest;
  for (const auto& [name, leaves] : document.groups()) {
    for (const crdt::Leaf& leaf : leaves) {
      const auto header =
          crdt::is_existence_marker(leaf) ? decode_task_header(leaf.value) : std::nullopt;
      if (header) newest = std::max(newest, std::optional(crdt::WallTime(header->created)));
    }
  }
  for_each_content_field(document, [&](const std::string&, crdt::WallTime time) {
    newest = std::max(newest, std::optional(time));
  });
  return newest;
}

std::size_t purge_incident(crdt::Edit& edit, crdt::WallTime before) {
  const crdt::Document& document = edit.document();
  const std::uint32_t number_max = highest_task_number(document);
  std::size_t purged = 0;
  for (const std::string& path : crdt::orphans(document, kTask)) edit.remove(path);
  for (const crdt::Bytes& id : crdt::entities(document, kTask)) {
    const auto made = made_at(document, id);
    if (!made || *made >= before) continue;
    crdt::purge_entity(edit, kTask, id);
    ++purged;
  }
  for_each_content_field(document, [&](const std::string& path, crdt::WallTime time) {
    if (time < before) edit.remove(path);
  });
  const crdt::Document::Siblings numbers = document.at(kNumberPath);
  const bool named = std::any_of(numbers.begin(), numbers.end(), [](const crdt::Leaf& leaf) {
    return !leaf.origin.author.empty();
  });
  if (!edit.empty() && (named || numbers.size() > 1)) {
    edit.write(kNumberPath, std::to_string(number_max));
  }
  return purged;
}

}  // namespace slack::incident
