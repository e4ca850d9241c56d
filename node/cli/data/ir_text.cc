#include "node/cli/data/ir_text.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <vector>

#include "node/cli/common/machine_time.h"
#include "node/cli/common/status_table.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"

namespace node::cli {
namespace {

using TextRows = std::vector<std::vector<std::string>>;

std::string shown_at(const nlohmann::json& object, std::string_view name) {
  const std::string text = slack::string_at(object, name);
  return text.empty() ? "-" : escape_control(text);
}

std::string person_text(const nlohmann::json& person) { return shown_at(person, "name"); }

std::string phase_text(const nlohmann::json& incident) {
  return shown_at(incident, slack::child(incident, "phase").is_null() ? "state" : "phase");
}

std::string channel_text(const nlohmann::json& incident) {
  const nlohmann::json& channel = slack::child(incident, "channel");
  if (channel.is_object()) {
    return slack::child(channel, "name").is_null() ? shown_at(channel, "id")
                                                   : '#' + shown_at(channel, "name");
  }
  const std::string error = slack::string_at(incident, "channel_error");
  return error.empty() ? "not created yet" : "refused by Slack: " + escape_control(error);
}

}  // namespace

std::string incident_list_text(const nlohmann::json& incidents) {
  if (incidents.empty()) return "No incident matches.\n";
  TextRows rows{{"id", "started", "severity", "phase", "lead", "open tasks", "title"}};
  for (const nlohmann::json& one : incidents) {
    rows.push_back({shown_at(one, "id"), time_at(one, "started_at"),
                    shown_at(slack::child(one, "severity"), "label"), phase_text(one),
                    person_text(slack::child(one, "lead")), slack::child(one, "open_tasks").dump(),
                    shown_at(one, "title")});
  }
  return draw_rows(rows);
}

std::string incident_text(const nlohmann::json& incident) {
  TextRows facts{{"id", shown_at(incident, "id")},
                 {"started", time_at(incident, "started_at")},
                 {"severity", shown_at(slack::child(incident, "severity"), "label")},
                 {"phase", phase_text(incident)},
                 {"lead", person_text(slack::child(incident, "lead"))},
                 {"channel", channel_text(incident)},
                 {"update", shown_at(slack::child(incident, "latest_update"), "text")}};
  for (const nlohmann::json& role : slack::child(incident, "roles")) {
    facts.push_back({shown_at(role, "name"), person_text(slack::child(role, "person"))});
  }
  TextRows tasks{{"task", "status", "assignees", "text"}};
  for (const nlohmann::json& task : slack::child(incident, "tasks")) {
    if (slack::true_at(task, "removed")) continue;
    const std::string people = slack::comma_list(slack::child(task, "assignees"), person_text);
    tasks.push_back({shown_at(task, "number"), shown_at(task, "status"),
                     people.empty() ? "-" : people, shown_at(task, "text")});
  }
  std::string out = shown_at(incident, "title") + '\n' + draw_rows(facts);
  if (tasks.size() > 1) out += '\n' + draw_rows(tasks);
  for (const nlohmann::json& conflict : slack::child(incident, "conflicts")) {
    const auto value_text = [](const nlohmann::json& value) {
      return shown_at(value, "text") + " by " + person_text(slack::child(value, "by"));
    };
    out += "\nConflict in " + shown_at(conflict, "label") + ": " +
           slack::comma_list(slack::child(conflict, "values"), value_text) +
           ". Set it again to choose.\n";
  }
  return out;
}

std::string timeline_text(const nlohmann::json& timeline) {
  std::string out;
  for (const nlohmann::json& entry : timeline) {
    out += time_at(entry, "at") + "  " + shown_sentence(slack::string_at(entry, "text")) + '\n';
  }
  return out;
}

std::string objection_to_incident_id(const std::string& id) {
  const bool plain = std::ranges::all_of(
      id, [](char c) { return slack::is_letter(c) || slack::is_digit(c) || c == '/'; });
  return plain && std::ranges::count(id, '/') == 1
             ? ""
             : "expected an id such as T012AB/C034CD; see muster ir list";
}

std::string terminal_lines(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    out += shown_sentence(line) + '\n';
    text.remove_prefix(std::min(line.size() + 1, text.size()));
  }
  return out;
}

}  // namespace node::cli
