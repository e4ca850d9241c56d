#include "slack/workspace/view/board.h"

#include <string>
#include <utility>
#include <vector>

#include "crdt/base/hash64.h"
#include "crdt/base/injected_bugs.h"
#include "slack/base/json/json_writer.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/incident/change/press.h"
#include "slack/domain/incident/model/labels.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/incident/render/alert_lines.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/render/task_lines.h"
#include "slack/workspace/outbound/blocks.h"

namespace slack::incident {
namespace {

constexpr std::size_t kBoardFootChars = 500;  // The last buttons and the footer.
constexpr std::size_t kTaskButtonsChars = 32;

std::string freshness(const Outlook& outlook) {
  const std::string facts = std::to_string(outlook.seen) + " of " +
                            count_of(outlook.peers, "peer") + " · " +
                            local_time(outlook.now, "{time_secs}");
  if (!outlook.partitioned()) return facts;
  return "⚠️ This side of a split: " + facts +
         ". Changes from the other side appear when it is back.";
}

// Joins as many of the lines as one section holds.
std::string one_section(const std::vector<std::string>& lines) {
  std::string text;
  for (const std::string& line : lines) {
    if (line.empty() || utf8_length(text) + 1 + utf8_length(line) > kSectionCharsMax) continue;
    text.append(text.empty() ? "" : "\n").append(line);
  }
  return text;
}

std::string incident_section(const crdt::Document& document, const Incident& incident,
                             const Settings& settings) {
  std::vector<std::string> lines = conflict_lines(document, settings);
  lines.insert(lines.begin(),
               {incident_headline(incident, settings), incident_facts(incident),
                has_paged_nobody(document, incident, settings) ? kNobodyPagedLine : "",
                update_line(incident), firing_line(document), paging_line(document)});
  lines.push_back(labels_line(read_own_labels(document)));
  return one_section(lines);
}

// Long links need sections of their own. All sections together have at most `chars_max`.
std::vector<std::string> incident_sections(const crdt::Document& document, const Incident& incident,
                                           const Settings& settings, std::size_t chars_max) {
  std::vector<std::string> sections{incident_section(document, incident, settings)};
  for (std::string& line : link_lines(document, chars_max - utf8_length(sections.front()))) {
    if (utf8_length(sections.back()) + 1 + utf8_length(line) <= kSectionCharsMax) {
      sections.back().append("\n").append(line);
    } else {
      sections.push_back(std::move(line));
    }
  }
  return sections;
}

// `number` is as in Press.
void write_task_buttons(JsonWriter& json, const crdt::Document& document, const Task& task,
                        std::uint32_t number, bool offers_ticket) {
  const std::string target =
      ' ' + std::string(task.id) + (number == 0 ? "" : kNumberMark + std::to_string(number));
  json.begin_object()
      .field("type", "actions")
      .field("block_id", encode(seen_in(document, task.id)));
  json.key("elements").begin_array();
  for (const std::string verb : {"take", "done", "edit", "ticket"}) {
    if (verb == "ticket" && !offers_ticket) continue;
    json.begin_object().field("type", "button").key("text").begin_object();
    json.field("type", "plain_text")
        .field("text", verb == "ticket" ? "Create ticket" : capitalized(verb))
        .end_object();
    json.field("action_id", verb + target);
    json.field("value", verb + ' ' + task.label()).end_object();
  }
  json.end_array().end_object();
}

Block board_buttons(const Incident& incident, bool has_paged_nobody, bool has_more,
                    std::uint32_t number) {
  Block row{BlockKind::kActions};
  if (has_paged_nobody) {
    Offer page = offer_to_page(incident.service);
    page.press.number = number;
    row.buttons.push_back({page.label, encode(page.press), true});
  }
  const auto add = [&](const char* label, const char* command) {
    row.buttons.push_back({label, encode(Press{RunText{command}, {}, number})});
  };
  if (has_more) add("Show all open tasks", "list");
  add("Add a task", "add");
  if (incident.declared) {
    add("Update the incident", "update");
  } else {
    add("Declare an incident", "declare");
  }
  add("Timeline", "timeline");
  if (incident.resolved()) add("Export the postmortem", "export");
  return row;
}

}  // namespace

DrawnBoard draw_board(const crdt::Document& document, const ChannelId& id, const Settings& settings,
                      const Outlook& outlook) {
  const Incident incident = read_incident(document, id);
  const TaskList list = read_tasks(document);
  const std::uint32_t number = id.number() > 1 ? id.number() : 0;
  DrawnBoard board;
  board.text.fallback = counts_headline(count_tasks(list, settings.statuses), incident.resolved());
  JsonWriter json(board.text.blocks);
  json.begin_array();
  std::size_t chars = utf8_length(board.text.fallback) + kBoardFootChars;
  std::size_t tasks_max = kBoardTasksMax;
  if (incident.declared) {
    std::vector<std::string> sections =
        incident_sections(document, incident, settings, kMessageCharsMax - chars);
    tasks_max -= sections.size() / 2;  // A task takes two blocks.
    for (std::string& text : sections) {
      chars += utf8_length(text);
      write_block(json, {BlockKind::kSection, std::move(text)});
    }
  }
  write_block(json, {BlockKind::kSection, board.text.fallback});
  std::size_t written = 0;
  std::size_t hidden = 0;
  for (const Task& task : list.tasks) {
    if (!task.open(settings.statuses)) continue;
    if (hidden == 0 && written < tasks_max) {
      std::vector<std::string> lines = conflict_lines(task, settings);
      lines.insert(lines.begin(),
                   task_line(task, settings) +
                       (task.due.empty() ? "" : " · due on " + due_phrase(task.due)));
      std::string text = one_section(lines);
      chars += utf8_length(text) + kTaskButtonsChars;
      if (chars <= kMessageCharsMax) {
        write_block(json, {BlockKind::kSection, std::move(text)});
        write_task_buttons(json, document, task, number,
                           incident.resolved() && may_get_ticket(task, settings));
        ++written;
        continue;
      }
    }
    ++hidden;
  }
  write_block(json, board_buttons(incident, has_paged_nobody(document, incident, settings),
                                  hidden > 0, number));
  const std::string foot = hidden == 0 ? "" : "… and " + std::to_string(hidden) + " more\n";
  const bool marked = outlook.partitioned() && !crdt::injected(crdt::Bug::kSplitMarkStays);
  board.hash = crdt::hash64(board.text.blocks + foot + (marked ? "split" : ""));
  write_block(json, {BlockKind::kContext, foot + freshness(outlook)});
  json.end_array();
  return board;
}

}  // namespace slack::incident
