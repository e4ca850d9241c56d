#include "slack/incident/view/board.h"

#include <chrono>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/hash64.h"
#include "crdt/base/planted.h"
#include "slack/inbound/request.h"
#include "slack/incident/model/click.h"
#include "slack/incident/model/tasks.h"
#include "slack/incident/view/task_lines.h"
#include "slack/outbound/blocks.h"
#include "slack/text/json_writer.h"
#include "slack/text/utf8.h"

namespace slack::incident {
namespace {

constexpr std::size_t kBoardFootChars = 400;   // How many are left out, and how fresh it is.
constexpr std::size_t kButtonsChars = 16;      // The words on one task's buttons.
constexpr std::size_t kButtonIdCharsMax = 64;  // Ours have 16; a peer's may be anything.

// A time that each reader sees in their own zone.
std::string time_phrase(crdt::WallTime time) {
  const auto seconds = std::chrono::floor<std::chrono::seconds>(time.time_since_epoch()).count();
  const auto two = [](std::int64_t number) { return std::to_string(100 + number % 100).substr(1); };
  const std::int64_t day = ((seconds % 86'400) + 86'400) % 86'400;
  return "<!date^" + std::to_string(seconds) + "^{time_secs}|" + two(day / 3600) + ':' +
         two(day / 60 % 60) + ':' + two(day % 60) + " UTC>";
}

std::string freshness(const Outlook& outlook) {
  const std::string peers = std::to_string(outlook.seen) + " of " + count_of(outlook.peers, "peer");
  if (!outlook.split()) return peers + " · " + time_phrase(outlook.now);
  return "⚠️ This side of a split: " + peers + " · " + time_phrase(outlook.now) +
         ". What was changed on the other side shows once it is back.";
}

std::string headline(std::size_t known, std::size_t unfinished) {
  if (known == 0) return "No tasks yet";
  if (unfinished > 0) {
    return '*' + count_of(unfinished, "unfinished task") + "* of " + std::to_string(known);
  }
  return known == 1 ? "Nothing left to do: the only task is finished"
                    : "Nothing left to do: all " + count_of(known, "task") + " are finished";
}

// The line of a task, and below it what is contested, as far as one section holds it.
std::string section_text(const Task& task, const StatusSet& statuses) {
  std::string text = task_line(task, statuses, kListedCharsMax);
  const auto add = [&](Subject subject, std::string_view user, const Field& field) {
    if (!field.in_conflict()) return;
    const std::string line = '\n' + conflict_line(task, subject, user, field);
    if (utf8_length(text) + utf8_length(line) <= kSectionCharsMax) text += line;
  };
  add(Subject::kText, "", task.text);
  add(Subject::kStatus, "", task.status);
  for (const Assignee& person : task.people) add(Subject::kAssignee, person.user, person.field);
  return text;
}

void write_button(JsonWriter& json, std::string_view words, std::string_view verb,
                  const Task& task) {
  json.begin_object().field("type", "button").key("text").begin_object();
  json.field("type", "plain_text").field("text", words).end_object();
  json.field("action_id", std::string(verb) + ' ' + std::string(task.id));
  json.field("value", std::string(verb) + ' ' + task.label()).end_object();
}

void write_buttons(JsonWriter& json, const crdt::Document& document, const Task& task) {
  json.begin_object()
      .field("type", "actions")
      .field("block_id", encode(seen_in(document, task.id)));
  json.key("elements").begin_array();
  write_button(json, "Take", "take", task);
  write_button(json, "Done", "done", task);
  json.end_array().end_object();
}

}  // namespace

DrawnBoard draw_board(const crdt::Document& document, const StatusSet& statuses,
                      const Outlook& outlook) {
  const TaskList list = read_tasks(document);
  std::vector<const Task*> shown;
  std::size_t unfinished = 0;
  for (const Task& task : list.tasks) {
    const bool finished = statuses.finished(task.status_name(statuses));
    if (!finished) ++unfinished;
    // A finished task whose status is contested may not be finished: it needs an eye.
    if (!finished || task.status.in_conflict()) shown.push_back(&task);
  }

  DrawnBoard board;
  board.text.fallback = headline(list.tasks.size(), unfinished);
  JsonWriter json(board.text.blocks);
  json.begin_array();
  write_block(json, {BlockKind::kSection, board.text.fallback});
  std::size_t chars = utf8_length(board.text.fallback) + kBoardFootChars;
  std::size_t written = 0;
  for (const Task* task : shown) {
    std::string text = section_text(*task, statuses);
    chars += utf8_length(text) + kButtonsChars;
    if (written == kBoardTasksMax || chars > kMessageCharsMax) break;
    write_block(json, {BlockKind::kSection, std::move(text)});
    if (task->id.size() <= kButtonIdCharsMax) write_buttons(json, document, *task);
    ++written;
  }
  std::string foot;
  if (written < shown.size()) {
    foot = "… and " + std::to_string(shown.size() - written) + " more: `" +
           std::string(kCommandName) + " list`\n";
  }
  const bool marked = outlook.split() && !crdt::planted(crdt::Bug::kSplitMarkStays);
  board.hash = crdt::hash64(board.text.blocks + foot + (marked ? "split" : ""));
  write_block(json, {BlockKind::kContext, foot + freshness(outlook)});
  json.end_array();
  return board;
}

}  // namespace slack::incident
