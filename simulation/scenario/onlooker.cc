#include "simulation/scenario/onlooker.h"

#include <algorithm>
#include <sstream>

#include "crdt/base/duration.h"
#include "node/cli/common/blocks_text.h"
#include "node/demo/interpreter/peer_admin.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/incident/model/pages.h"

namespace simulation {
namespace {

using crdt::concat;
using slack::child;
using slack::string_at;

std::string with_ordinal(const std::string& text, std::size_t ordinal) {
  return ordinal == 1 ? text : concat(text, " (", std::to_string(ordinal), ")");
}

}  // namespace

const nlohmann::json& Onlooker::get(const std::string& path) {
  const auto reply = node::cli::PeerAdmin{backend_, peer_}.call(
      "GET", path.starts_with('/') ? path : "/api/v1/" + path);
  const bool is_read = reply && reply->status == 200;
  if (!is_read) state_.unread = path;
  auto& [text, parsed] = bodies_[path];
  if (std::string body = is_read ? reply->body : "null"; body != text) {
    parsed = slack::parse_json(body).value();
    text = std::move(body);
  }
  return parsed;
}

std::string Onlooker::person(const nlohmann::json& id_or_person) const {
  std::string id =
      id_or_person.is_string() ? id_or_person.get<std::string>() : string_at(id_or_person, "id");
  for (const auto& [name, known] : cast_) {
    if (known == id) return name;
  }
  return id;
}

const std::string& Onlooker::first_text_of(const std::string& id, const std::string& text) {
  std::string& first = first_texts_[id];
  if (first.empty()) first = with_ordinal(concat("\"", text, "\""), ++text_uses_[text]);
  return first;
}

void Onlooker::add(const std::string& key, Observable fact) {
  if (!fact.value.empty()) state_.facts[key] = std::move(fact);
}

VisibleState Onlooker::look_at(int peer) {
  peer_ = peer;
  read_incidents();
  read_alerts();
  read_settings();
  read_schedules();
  read_announcements();
  read_personas();
  return std::exchange(state_, {});
}

// --- Incidents ---

void Onlooker::read_incidents() {
  std::map<std::string, const nlohmann::json*> by_age;
  std::string next;
  do {
    const nlohmann::json& page = get(next.empty() ? "incidents" : "incidents?after=" + next);
    for (const nlohmann::json& row : child(page, "incidents")) {
      const nlohmann::json& incident = get("incidents/" + string_at(row, "id"));
      const std::string declared = string_at(incident, "declared_at");
      by_age.emplace(
          (declared.empty() ? string_at(row, "started_at") : declared) + string_at(row, "id"),
          &incident);
    }
    next = string_at(page, "next");
  } while (!next.empty());
  for (const auto& [declared, incident] : by_age) {
    const std::string channel = channel_key(string_at(child(*incident, "channel"), "id"));
    std::vector<VisibleIncident>& series = state_.incidents[channel];
    const std::string key = with_ordinal("the incident in #" + channel, series.size() + 1);
    if (!series.empty()) add(key, {"declared", {"later incident", "now one incident"}});
    series.push_back({key});
    const std::string path = "incidents/" + string_at(*incident, "id");
    read_fields(*incident, key);
    read_tasks(path, *incident, series.back());
    read_texts(path, series.back());
    read_pages(*incident, key);
  }
}

void Onlooker::read_fields(const nlohmann::json& incident, const std::string& key) {
  const auto field = [&](const std::vector<std::string>& names, const std::string& value,
                         Observable::Kind kind = Observable::Kind::kPlain) {
    add(concat("the ", names.front(), " of ", key), {value, names, kind, key});
  };
  if (string_at(incident, "state") != "undeclared") {
    field({"title"}, string_at(incident, "title"));
    field({"start", "started"}, string_at(incident, "started_at"), Observable::Kind::kTime);
  }
  field({"phase", "status", "incident"}, string_at(incident, "phase"));
  field({"severity"}, string_at(child(incident, "severity"), "label"));
  field({"lead"}, person(child(incident, "lead")));
  field({"call"}, string_at(incident, "call_url"));
  field({"service"}, string_at(incident, "service"));
  for (const auto& label : child(incident, "labels").items())
    field({"label " + label.key(), label.key()}, label.value().get<std::string>());
  field({"latest update", "update"}, string_at(child(incident, "latest_update"), "text"));
  std::string mark = string_at(incident, "mark");
  std::ranges::replace(mark, '_', ' ');
  field({"mark", "marked"}, mark);
  field({"detection", "detected"}, string_at(incident, "detected_at"));
  field({"resolution", "resolved"}, string_at(incident, "resolved_at"), Observable::Kind::kTime);
  for (const nlohmann::json& role : child(incident, "roles"))
    field({"role " + string_at(role, "name"), string_at(role, "name")},
          person(child(role, "person")));
}

void Onlooker::read_tasks(const std::string& path, const nlohmann::json& incident,
                          VisibleIncident& into) {
  std::map<std::string, std::string> known;  // Keys, by id and by number.
  for (const nlohmann::json& task : child(get(path + "/tasks"), "tasks")) {
    const std::string text = string_at(task, "text");
    const std::string number = string_at(task, "number");
    const std::string& first_text = first_text_of(string_at(task, "id"), text);
    const std::string key = concat("the task ", first_text, " of ", into.key);
    known[string_at(task, "id")] = known[number] = key;
    into.task_numbers[key] = number;
    const auto field = [&](const std::string& name, const std::string& value) {
      add(concat("the ", name, " of ", key), {value, {text, "#" + number}, {}, into.key, key});
    };
    field("text", text);
    field("status", string_at(task, "status"));
    field("due date", string_at(task, "due"));
    const std::string ticket = string_at(child(task, "ticket"), "state");
    field("ticket", ticket == "created" ? "a ticket" : ticket);
    field("removal", slack::true_at(task, "removed") ? "removed" : "");
    for (const nlohmann::json& one : child(task, "assignees"))
      field("assignee " + person(one), person(one));
    if (!slack::true_at(task, "removed") && !state_.facts.contains(kFirstTaskKey + into.key))
      add(kFirstTaskKey + into.key, {first_text, {"top"}});
  }
  for (const nlohmann::json& conflict : child(incident, "conflicts")) {
    const std::string task = known[string_at(conflict, "task")];
    std::string text = concat("a conflict over ", string_at(conflict, "label"), ":");
    for (const nlohmann::json& value : child(conflict, "values"))
      text += concat(" [", string_at(value, "text"), "]");
    state_.conflicts.push_back({.text = text, .conflict_in = task.empty() ? into.key : task});
  }
}

void Onlooker::read_texts(const std::string& path, VisibleIncident& into) {
  const std::string& key = into.key;
  const auto text_in = [&](const std::string& name, const std::string& text) {
    add(concat("the ", name, " \"", text, "\" of ", key), {text, {name}, {}, key});
  };
  for (const nlohmann::json& entry : child(get(path + "/timeline"), "timeline")) {
    if (!entry.contains("note")) continue;
    const VisibleNote note{string_at(entry.at("note"), "id"), string_at(entry.at("note"), "text")};
    into.notes[first_text_of(note.id, note.text)] = note;
    text_in("note", note.text);
  }
  for (const auto& section : child(get(path + "/postmortem?format=sections"), "sections").items()) {
    std::istringstream lines(string_at(section.value(), "text"));
    for (std::string line; std::getline(lines, line);) text_in(section.key(), line);
  }
}

// --- Pages and alerts ---

// Of several pages for one target, one that rings counts, or else the newest.
void Onlooker::read_pages(const nlohmann::json& incident, const std::string& key) {
  for (const nlohmann::json& page : child(incident, "pages")) {
    std::string target = string_at(page, "policy");
    if (target.empty() && !child(page, "people").empty())
      target = person(page.at("people").front());
    const std::string owner = concat("the page for ", target, " in ", key);
    const std::string starter = person(child(page, "started_by"));
    if (cast_.contains(starter)) {
      requested_pages_.insert(owner);
    } else if (starter != slack::incident::kPagerActor || !requested_pages_.contains(owner)) {
      continue;  // It is an alert's.
    }
    const std::string state = string_at(page, "state");
    const bool rings = state == "escalating" || state == "unanswered";
    state_.pages[string_at(page, "id")] = {owner, rings};
    if (!rings && value_of(state_.facts, owner) == kRinging) continue;
    if (!rings && string_at(incident, "state") == "resolved") continue;  // It is over for good.
    state_.firings[owner] = {.since = string_at(page, "started_at"),
                             .is_from_merge = !cast_.contains(starter)};
    const std::string answer = string_at(child(page, "answer"), "kind");
    add_answer(owner, concat("page for ", cast_.contains(target) ? "@" : "", target),
               rings            ? kRinging
               : answer.empty() ? state
                                : answer,
               string_at(child(page, "answer"), "until"), child(page, "people"));
  }
}

void Onlooker::read_alerts() {
  for (const nlohmann::json& alert : child(get("alerts?state=all"), "alerts")) {
    // The single peer has no faults to report.
    if (string_at(alert, "service") == "Muster") continue;
    const std::string title = string_at(alert, "title");
    const std::string id = string_at(alert, "id");
    const std::string key = concat("the alert \"", title, "\" (", id, ")");
    state_.firings[key] = {string_at(alert, "started_at"), string_at(alert, "severity"), id};
    const nlohmann::json& silence = child(alert, "silence");
    std::string value = string_at(alert, "state");
    if (value == "firing") value = silence.is_null() ? kRinging : string_at(silence, "reason");
    add_answer(key, title, value, string_at(silence, "until"), child(alert, "paged"));
  }
}

void Onlooker::add_answer(const std::string& key, const std::string& name, const std::string& value,
                          const std::string& until, const nlohmann::json& paged) {
  add(key, {value, {name}, Observable::Kind::kPlain, "", key});
  if (value != kRinging)
    return add(concat("until when ", key, " is ", value),
               {until, {name}, Observable::Kind::kTime, "", key});
  for (const nlohmann::json& one : paged) {
    add(concat("whether ", key, " pages ", person(one)),
        {person(one), {name}, Observable::Kind::kPaged, "", key});
  }
}

// --- The rest ---

void Onlooker::read_settings() {
  for (const nlohmann::json& row : child(get("/config"), "keys")) {
    const std::string key = string_at(row, "key");
    if (key == "incident/applied") continue;  // It has the time of the last `apply`.
    add("the setting " + key,
        {slack::json_text(child(row, "value")), {key.substr(key.rfind('/') + 1)}});
  }
}

void Onlooker::read_schedules() {
  for (const nlohmann::json& row : child(get("schedules"), "schedules")) {
    const std::string name = string_at(row, "name");
    const nlohmann::json& schedule = get("schedules/" + name);
    std::map<std::string, std::size_t> turns;
    const auto add_turn = [&](const std::string& what, const nlohmann::json& turn) {
      const std::string who = person(child(turn, "person"));
      const std::string end = string_at(turn, "end");
      const std::string day = concat("the ", what, " of ", who, " in ", name, " that ends on ",
                                     end.substr(0, end.find('T')));
      const std::string key = with_ordinal(day, ++turns[day]);
      add(key, {who, {name}});
      add("the end of " + key, {end, {name}, Observable::Kind::kTime});
    };
    const nlohmann::json& shifts = child(schedule, "shifts");
    for (std::size_t at = 0; at + 1 < shifts.size(); ++at) {  // The last ends with the range.
      if (child(shifts[at], "person") != child(shifts[at + 1], "person"))
        add_turn("shift", shifts[at]);
    }
    for (const nlohmann::json& swap : child(schedule, "swaps")) {
      if (child(swap, "taken_by").is_null()) add_turn("offered shift", swap);
    }
    for (const nlohmann::json& absence : child(schedule, "away")) add_turn("absence", absence);
  }
}

void Onlooker::read_announcements() {
  for (const nlohmann::json& window : child(get("maintenance"), "windows")) {
    const auto length = std::chrono::round<std::chrono::minutes>(
        slack::parse_rfc3339(string_at(window, "end")).value() -
        slack::parse_rfc3339(string_at(window, "start")).value());
    const std::string key = concat("the end of the maintenance of ", string_at(window, "scope"),
                                   " for ", crdt::compact_duration(length));
    if (slack::true_at(window, "active"))
      add(key, {std::max(value_of(state_.facts, key), string_at(window, "end")), {"maintenance"}});
  }
  for (const nlohmann::json& published : child(get("status/incidents"), "incidents")) {
    for (const nlohmann::json& update : child(published, "updates")) {
      const std::string body = string_at(update, "body");
      add(concat("the public update \"", body, "\""), {body, {"status page"}});
    }
  }
}

void Onlooker::read_personas() {
  for (const nlohmann::json& user : child(get("personas"), "users")) {
    const std::string who = person(child(user, "user"));
    add("the state of the personas of " + who,
        {string_at(user, "state"), {"paused", "resumed", "disconnected"}});
    for (const auto& pair : child(user, "pairs").items()) {
      const std::string key = concat("the persona ", pair.key(), " of ", who);
      add(key, {string_at(pair.value(), "name"), {pair.key(), "all your pairs"}});
      add("the picture of " + key,
          {string_at(pair.value(), "picture"), {pair.key(), "all your pairs"}});
    }
  }
}

// --- Slack ---

std::string Onlooker::channel_key(const std::string& id) {
  std::string name;
  backend_.with_slack([&](slack::fake::SlackWebApi& workspace) {
    if (const auto* channel = workspace.directory().find(id)) name = channel->name;
  });
  return id == node::cli::channel_id_of(name) ? name : name.substr(0, name.rfind('-'));
}

std::vector<Telling> Onlooker::tellings() {
  std::vector<Telling> all;
  const node::cli::TextStyle style{false, node::cli::demo_names(cast_)};
  const auto read = [&](const std::string& channel, const slack::fake::ChannelMessage& message) {
    if (message.user != slack::fake::kBotUserId || !message.seen_by.empty()) return;
    nlohmann::json body{{"text", message.text}};
    if (!message.blocks.empty()) body["blocks"] = slack::parse_json(message.blocks).value();
    const std::string text = node::cli::draw_message(body, style);
    const std::vector<std::string> passages = disagreements_in(text);
    if (passages.empty()) return;
    std::set<std::string> readers;
    for (const auto& [name, id] : cast_) {
      if (channel == slack::fake::Directory::direct_channel(id) || has_phrase(text, "@" + name))
        readers.insert(name);
    }
    for (const std::string& passage : passages)
      all.push_back({passage, readers, 0, "", message.ts});
  };
  backend_.with_slack([&](slack::fake::SlackWebApi& workspace) {
    for (const std::string& channel : workspace.channels()) {
      for (const auto& message : workspace.messages(channel)) read(channel, message);
    }
  });
  return all;
}

}  // namespace simulation
