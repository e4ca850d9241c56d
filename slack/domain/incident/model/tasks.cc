#include "slack/domain/incident/model/tasks.h"

#include <algorithm>
#include <charconv>
#include <span>
#include <tuple>
#include <utility>

#include "crdt/base/bytes.h"
#include "crdt/base/parse_integer.h"
#include "crdt/types/entity.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/incident/model/ticket.h"

namespace slack::incident {
namespace {

constexpr std::string_view kTasksFirst = "t/";  // Every task's group begins with this.
constexpr std::string_view kHeaderSuffix = "/core";
constexpr std::size_t kIdCharsMin =
    4;  // Shorter ones would often need one more with the next task.

// Takes the number at the front of `text` off it.
template <class Number>
std::optional<Number> take_number(std::string_view& text) {
  Number value{};
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc{}) return std::nullopt;
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  return value;
}

bool take_char(std::string_view& text, char c) {
  if (!text.starts_with(c)) return false;
  text.remove_prefix(1);
  return true;
}

// Reads the headers into `task`. Returns false if none is valid.
bool read_headers(Task& task, crdt::Document::Siblings siblings) {
  if (siblings.size() == 1) {
    const auto header = decode_task_header(siblings.front().value);
    if (header) task.header = *header;
    return header.has_value();
  }
  std::vector<TaskHeader> headers;
  for (const crdt::Leaf& leaf : siblings) {
    const auto header = decode_task_header(leaf.value);
    if (header && std::find(headers.begin(), headers.end(), *header) == headers.end())
      headers.push_back(*header);
  }
  if (headers.empty()) return false;
  std::sort(headers.begin(), headers.end());
  task.header = headers.front();
  headers.erase(headers.begin());
  task.aliases = std::move(headers);
  return true;
}

// Reads the leaf at `path`, "t/<id>/<field>", into the task it belongs to.
void read_leaf(const crdt::Document& document, std::string_view path, std::string_view field,
               crdt::Document::Siblings siblings, Task& task, bool& exists) {
  constexpr std::string_view kWho = "who/";
  for (const crdt::Leaf& leaf : siblings) {
    task.last_changed = std::max(task.last_changed, time_of(leaf.timestamp));
  }
  if (field == "core") {
    exists = read_headers(task, siblings);
  } else if (field == "text") {
    task.text = read_field(document, path, siblings);
  } else if (field == "status") {
    task.status = read_field(document, path, siblings);
  } else if (field == "markup") {
    task.markups = siblings;
  } else if (field == "removed") {
    task.removed = read_field(document, path, siblings).value() == kOn;
  } else if (field == "due") {
    task.due = read_field(document, path, siblings).value();
  } else if (field == "role") {
    task.role = read_field(document, path, siblings).value();
  } else if (field == "ticket/wanted") {
    task.ticket = std::make_shared<const Ticket>(read_ticket(document, task.id));
  } else if (field == "top") {
    const std::string_view position = read_field(document, path, siblings).value();
    task.position = crdt::parse_integer<std::uint64_t>(position).value_or(0);
  } else if (field.starts_with(kWho)) {
    task.people.push_back({field.substr(kWho.size()), read_field(document, path, siblings)});
  }
}

bool is_called(const Task& task, const TaskRef& ref) {
  const auto called = [&](const TaskHeader& header) {
    return header.number == ref.number && (ref.suffix == 0 || header.suffix == ref.suffix);
  };
  return task.id.starts_with(ref.id) &&
         (called(task.header) || std::any_of(task.aliases.begin(), task.aliases.end(), called));
}

std::size_t common_chars(std::string_view a, std::string_view b) {
  return static_cast<std::size_t>(std::mismatch(a.begin(), a.end(), b.begin(), b.end()).first -
                                  a.begin());
}

// Adds enough of the id to distinguish tasks that share a number and a suffix. Few tasks do,
// because only peers that could not reach each other assign the same number.
void mark_ids(std::vector<Task>& tasks) {
  for (Task& task : tasks) {
    if (!task.shows_suffix) continue;
    for (const Task& other : tasks) {
      if (&other == &task || !is_called(other, {task.header.number, task.header.suffix, {}}))
        continue;
      const std::size_t needed = common_chars(task.id, other.id) + 1;
      task.id_chars = std::max({task.id_chars, kIdCharsMin, std::min(needed, task.id.size())});
    }
  }
}

// Sets shows_suffix on tasks that share their number or were created during a partition.
void set_shows_suffix(std::vector<Task>& tasks) {
  using Entry = std::pair<std::uint32_t, std::size_t>;  // A number, and the task that has it.
  std::vector<Entry> numbers;
  numbers.reserve(tasks.size());
  for (std::size_t i = 0; i < tasks.size(); ++i) {
    numbers.emplace_back(tasks[i].header.number, i);
    for (const TaskHeader& alias : tasks[i].aliases) numbers.emplace_back(alias.number, i);
    tasks[i].shows_suffix = tasks[i].header.partitioned;
  }
  std::sort(numbers.begin(), numbers.end());
  numbers.erase(std::unique(numbers.begin(), numbers.end()), numbers.end());
  for (std::size_t i = 0; i + 1 < numbers.size(); ++i) {
    if (numbers[i].first != numbers[i + 1].first) continue;
    for (const Entry& entry : {numbers[i], numbers[i + 1]}) {
      Task& task = tasks[entry.second];
      if (task.header.number == entry.first) task.shows_suffix = true;
    }
  }
  mark_ids(tasks);
}

// A task's leaves in the document. The header sorts before all other fields.
struct Stored {
  std::string_view id;
  const crdt::Document::Group* leaves = nullptr;

  // Empty where it has none.
  [[nodiscard]] crdt::Document::Siblings headers() const {
    const auto other = std::find_if_not(leaves->begin(), leaves->end(), [&](const auto& leaf) {
      return may_be_header(leaf) && leaf.path.ends_with(kHeaderSuffix);
    });
    return {leaves->begin(), other};
  }

 private:
  [[nodiscard]] bool may_be_header(const crdt::Leaf& leaf) const {
    return leaf.path.size() == kTasksFirst.size() + id.size() + kHeaderSuffix.size();
  }
};

// Whether Muster may have made it. Peers write these: an id that nobody can type, or that leaves no
// room for its fields (crdt::kPathBytesMax), is no task's.
bool is_task(std::string_view group) {
  constexpr std::size_t kIdCharsMax = 32;
  if (!group.starts_with(kTasksFirst)) return false;
  const std::string_view id = group.substr(kTasksFirst.size());
  return !id.empty() && id.size() <= kIdCharsMax && std::all_of(id.begin(), id.end(), [](char c) {
    return is_digit(c) || (c >= 'a' && c <= 'f') || c == '-';
  });
}

Stored stored_in(const crdt::Document::Groups::value_type& group) {
  return {std::string_view(group.first).substr(kTasksFirst.size()), &group.second};
}

// Returns false if the task has no valid header.
bool read_task(const crdt::Document& document, const Stored& stored, Task& task) {
  bool exists = false;
  const crdt::Document::Group& leaves = *stored.leaves;
  const std::size_t prefix = kTasksFirst.size() + stored.id.size() + 1;
  for (auto leaf = leaves.begin(); leaf != leaves.end();) {
    const std::string_view path = leaf->path;
    const auto next = std::find_if(leaf, leaves.end(),
                                   [&](const crdt::Leaf& other) { return other.path != path; });
    const std::string_view field = path.substr(std::min(prefix, path.size()));
    read_leaf(document, path, field, {leaf, next}, task, exists);
    leaf = next;
  }
  return exists;
}

std::uint32_t number_max(const Task& task) {
  std::uint32_t max = task.header.number;
  for (const TaskHeader& alias : task.aliases) max = std::max(max, alias.number);
  return max;
}

// The greatest number that was noted as minted.
std::uint32_t noted_max(const crdt::Document& document) {
  std::uint32_t max = 0;
  for (const crdt::Leaf& leaf : document.at(kNumberPath)) {
    std::string_view text = leaf.value;
    const auto number = take_number<std::uint32_t>(text).value_or(0);
    if (text.empty() && number <= kTaskNumberMax) max = std::max(max, number);
  }
  return max;
}

void sort_tasks(std::vector<Task>& tasks) {
  // A Task is large: each moves once.
  std::vector<Task*> order;
  order.reserve(tasks.size());
  for (Task& task : tasks) order.push_back(&task);
  std::sort(order.begin(), order.end(), [](const Task* a, const Task* b) {
    return std::tie(b->position, a->header.number, a->header.suffix, a->id) <
           std::tie(a->position, b->header.number, b->header.suffix, b->id);
  });
  std::vector<Task> sorted;
  sorted.reserve(tasks.size());
  for (Task* task : order) sorted.push_back(std::move(*task));
  tasks = std::move(sorted);
}

}  // namespace

std::string task_id(const crdt::RequestId& request, std::size_t index) {
  std::string id = crdt::to_hex(crdt::big_endian(request.high));
  if (index > 0) id += '-' + std::to_string(index);
  return id;
}

std::string existence_path(std::string_view id) { return crdt::existence_path(kTask, id); }
std::string text_path(std::string_view id) { return crdt::field_path(kTask, id, "text"); }
std::string status_path(std::string_view id) { return crdt::field_path(kTask, id, "status"); }
std::string who_path(std::string_view id, std::string_view user) {
  return crdt::field_path(kTask, id, "who/").append(user);
}

std::string encode(const TaskHeader& header) {
  std::string out = std::to_string(header.number);
  out.append(1, header.suffix).append(header.partitioned ? "! " : " ");
  out += std::to_string(header.created.count());
  return out;
}

std::optional<TaskHeader> decode_task_header(std::string_view bytes) {
  constexpr std::int64_t kSecondsMax = 999'999'999'999;  // As slack/workspace/inbound/signature.h.
  TaskHeader header;
  const auto number = take_number<std::uint32_t>(bytes);
  if (!number || *number == 0 || *number > kTaskNumberMax || bytes.empty() ||
      !is_lower(bytes.front())) {
    return std::nullopt;
  }
  header.number = *number;
  header.suffix = bytes.front();
  bytes.remove_prefix(1);
  header.partitioned = take_char(bytes, '!');
  if (!take_char(bytes, ' ')) return std::nullopt;
  const auto created = take_number<std::int64_t>(bytes);
  if (!created || *created < 0 || *created > kSecondsMax || !bytes.empty()) return std::nullopt;
  header.created = std::chrono::seconds(*created);
  return header;
}

std::string Task::label() const {
  std::string out = std::to_string(header.number);
  if (shows_suffix) out += header.suffix;
  if (id_chars > 0) out.append("-").append(id.substr(0, id_chars));
  return out;
}

std::string_view Task::status_name(const StatusSet& statuses) const {
  return status.value().empty() ? std::string_view(statuses.initial().name) : status.value();
}

bool Task::awaits_assignee(const StatusSet& statuses) const {
  return status_name(statuses) == "assigned" && std::ranges::none_of(people, &Assignee::assigned);
}

bool Task::assigned(std::string_view user) const {
  return std::any_of(people.begin(), people.end(), [&](const Assignee& person) {
    return person.user == user && person.assigned();
  });
}

bool Task::in_conflict() const {
  return text.in_conflict() || status.in_conflict() ||
         std::any_of(people.begin(), people.end(),
                     [](const Assignee& person) { return person.field.in_conflict(); });
}

bool Task::finished(const StatusSet& statuses) const {
  return statuses.finished(status_name(statuses));
}

bool Task::open(const StatusSet& statuses) const {
  return !removed && (!finished(statuses) || status.in_conflict());
}

std::vector<std::string> Task::assignees() const {
  std::vector<std::string> users;
  for (const Assignee& person : people) {
    if (person.assigned()) users.emplace_back(person.user);
  }
  return users;
}

std::vector<std::string> Task::replacements_of(std::string_view user) const {
  std::vector<std::string> users;
  const auto replaced = std::ranges::find(people, user, &Assignee::user);
  if (replaced == people.end() || replaced->assigned() || !replaced->field.in_conflict())
    return users;
  // A MissedWrite keeps the low half of its command's id.
  const std::uint64_t command = replaced->field.shown->origin.request.low;
  for (const Assignee& person : people) {
    if (person.assigned() && person.field.shown->origin.request.low == command)
      users.emplace_back(person.user);
  }
  return users;
}

std::string Task::markup() const {
  return text.shown == nullptr ? "" : markup_of(*text.shown, markups);
}

std::vector<Task*> TaskList::find(const TaskRef& ref) {
  std::vector<Task*> found;
  for (Task& task : tasks) {
    if (is_called(task, ref)) found.push_back(&task);
  }
  return found;
}

TaskList read_tasks(const crdt::Document& document) {
  constexpr std::size_t kTasksExpected = 24;  // The most that an incident has.
  TaskList list;
  list.number_max = noted_max(document);
  list.tasks.reserve(kTasksExpected);
  for (const auto* group : document.groups_starting_with(kTasksFirst)) {
    if (!is_task(group->first)) continue;
    const Stored stored = stored_in(*group);
    Task task{.id = stored.id};
    if (!read_task(document, stored, task)) continue;
    list.number_max = std::max(list.number_max, number_max(task));
    list.tasks.push_back(std::move(task));
  }
  sort_tasks(list.tasks);
  set_shows_suffix(list.tasks);
  return list;
}

TaskList read_tasks_called(const crdt::Document& document, std::span<const TaskRef> refs) {
  std::vector<const crdt::Document::NamedGroup*> called;
  for (const TaskRef& ref : refs) {
    for (const auto* group : document.entities_numbered(ref.number, ref.number)) {
      if (is_task(group->first)) called.push_back(group);
    }
  }
  std::sort(called.begin(), called.end(),
            [](const auto* a, const auto* b) { return a->first < b->first; });
  called.erase(std::unique(called.begin(), called.end()), called.end());
  TaskList list;
  for (const auto* group : called) {
    const Stored stored = stored_in(*group);
    Task& task = list.tasks.emplace_back(Task{.id = stored.id});
    // If the task has one number that no other task shares, its own header determines its label.
    const bool plain = stored.headers().size() == 1 && read_task(document, stored, task) &&
                       std::none_of(list.tasks.begin(), list.tasks.end(), [&](const Task& other) {
                         return &other != &task && other.header.number == task.header.number;
                       });
    if (!plain) return read_tasks(document);
    task.shows_suffix = task.header.partitioned;
  }
  return list;
}

std::optional<Task> find_task(const crdt::Document& document, std::string_view id) {
  for (const crdt::Leaf& leaf : document.at(existence_path(id))) {
    const auto header = decode_task_header(leaf.value);
    if (!header) continue;
    const TaskRef ref{header->number};
    TaskList list = read_tasks_called(document, {&ref, 1});
    for (Task& task : list.tasks) {
      if (task.id == id) return std::move(task);
    }
  }
  return std::nullopt;
}

std::uint32_t highest_task_number(const crdt::Document& document) {
  std::uint32_t highest = noted_max(document);
  for (const auto* group : document.entities_numbered(highest + 1, kTaskNumberMax)) {
    if (!is_task(group->first)) continue;
    for (const crdt::Leaf& leaf : document.at(group->first + std::string(kHeaderSuffix))) {
      if (const auto header = decode_task_header(leaf.value))
        highest = std::max(highest, header->number);
    }
  }
  return highest;
}

}  // namespace slack::incident
