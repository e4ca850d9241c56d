// `muster alerts list`, `show`, `ack`, `snooze` and `close`.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <iostream>
#include <memory>
#include "crdt/base/bytes.h"
#include "node/cli/common/directory.h"
#include "node/cli/common/machine_time.h"
#include "node/cli/common/peer_action.h"
#include "node/cli/common/since_option.h"
#include "node/cli/common/status_table.h"
#include "node/cli/data/commands.h"
#include "node/findings/fields.h"
#include "node/os/clock.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/form.h"
#include "slack/base/text/typed_text.h"

namespace node::cli {
namespace {

constexpr std::string_view kAlertsPath = "/api/v1/alerts";
constexpr std::size_t kAlertIdChars = 33;
constexpr std::size_t kShownIdChars = 12;
constexpr std::size_t kTypedIdCharsMin = 4;

struct AlertAnswerOptions {
  AdminOptions admin;
  std::string state;
  std::string service;
  std::string id;
  std::string verb;
  std::string argument;
  std::string page_for;
  std::string person;
  std::string since;
  std::string until;
  std::string limit = "100";
  bool json = false;
};

using ListedAlerts = std::vector<nlohmann::json>;

// Asks for small pages, because the peer does nothing else during a request.
crdt::Result<ListedAlerts> fetch_alerts(AdminClient& client, const std::string& state,
                                        const std::string& service) {
  ListedAlerts all;
  std::string after;
  do {
    const std::string query = slack::encode_form(
        {{"state", state}, {"service", service}, {"limit", "1000"}, {"after", after}});
    const auto page = client.ask("GET", crdt::concat(kAlertsPath, "?", query));
    if (!page) return page.error();
    for (const nlohmann::json& alert : slack::child(*page, "alerts")) all.push_back(alert);
    after = slack::string_at(*page, "next");
  } while (!after.empty());
  return all;
}

// Takes an id or its start. The list is ordered by id, so the matches follow the lowest such id.
crdt::Result<std::string> path_of_alert(AdminClient& client, std::string_view typed) {
  const std::string start = slack::to_lower(slack::trim(typed));
  const crdt::Error unknown("there is no alert " + slack::quote_typed(typed) +
                            "; `muster alerts list` shows the ids");
  if (start.size() < kTypedIdCharsMin || !slack::is_name(start)) return unknown;
  if (start.size() >= kAlertIdChars) return crdt::concat(kAlertsPath, "/", start);
  const auto answer =
      client.call("GET", crdt::concat(kAlertsPath, "?state=all&limit=2&after=", start,
                                      std::string(kAlertIdChars - start.size(), '0')));
  if (!answer) return answer.error();
  if (answer->status == 400) return unknown;
  const auto page = body_in(*answer, client.address());
  if (!page) return page.error();
  std::string path;
  for (const nlohmann::json& alert : slack::child(*page, "alerts")) {
    const std::string id = slack::string_at(alert, "id");
    if (!id.starts_with(start)) continue;
    if (!path.empty()) return crdt::Error("several ids start like this; give more of it");
    path = crdt::concat(kAlertsPath, "/", id);
  }
  if (path.empty()) return unknown;
  return path;
}

std::string names_at(const nlohmann::json& object, std::string_view key) {
  fields::Names names;
  for (const nlohmann::json& person : slack::child(object, key))
    names.push_back(fields::text_at(person, "name"));
  return fields::comma_list(names);
}

std::string service_of(const Directory& directory, const nlohmann::json& alert) {
  return directory.shown({"services"}, slack::string_at(alert, "service"));
}

std::string alert_status_text(const nlohmann::json& alert) {
  if (const std::string state = fields::text_at(alert, "state"); state != "firing")
    return state + " at " + time_at(alert, "resolved_at");
  if (const nlohmann::json& silence = slack::child(alert, "silence"); silence.is_object()) {
    std::string reason = fields::text_at(silence, "reason");
    std::ranges::replace(reason, '_', ' ');
    const std::string until = time_at(silence, "until");
    return reason + " (" + fields::text_at(slack::child(silence, "by"), "name") + ')' +
           (until.empty() ? "" : " until " + until);
  }
  const std::string paged = names_at(alert, "paged");
  return fields::text_at(alert, "attention") + (paged.empty() ? "" : ", paged " + paged);
}

int list_alerts(const AlertAnswerOptions& options, AdminClient& client) {
  auto alerts = fetch_alerts(client, options.state, options.service);
  if (!alerts) return failed(alerts.error(), client.failure());
  std::ranges::stable_sort(*alerts, {}, [](const nlohmann::json& alert) {
    return slack::string_at(alert, "started_at");
  });
  const Directory directory = Directory::load_or_empty(client);
  std::vector<std::vector<std::string>> rows{{"id", "started", "service", "title", "status"}};
  for (const nlohmann::json& alert : *alerts) {
    rows.push_back({fields::text_at(alert, "id").substr(0, kShownIdChars),
                    time_at(alert, "started_at"), service_of(directory, alert),
                    fields::text_at(alert, "distinct_title"), alert_status_text(alert)});
  }
  const std::string text = alerts->empty() ? "There are no such alerts.\n" : draw_rows(rows);
  std::cout << (options.json ? slack::json_text({{"alerts", *alerts}}) + '\n' : text);
  return kDone;
}

int search_firings(const AlertAnswerOptions& options, AdminClient& client) {
  std::string query = slack::encode_form({{"q", options.argument},
                                          {"service", options.service},
                                          {"person", options.person},
                                          {"limit", options.limit}});
  for (const auto& [name, typed] :
       {std::pair("&since=", options.since), std::pair("&until=", options.until)}) {
    if (typed.empty()) continue;
    const auto time = parse_since(typed, read_clock().wall);
    if (!time) return failed(time.error(), kUnusable);
    query.append(name) += slack::timestamp_text(*time);
  }
  const auto found = client.ask("GET", "/api/v1/firings?" + query);
  if (!found) return failed(found.error(), client.failure());
  const Directory directory = Directory::load_or_empty(client);
  std::vector<std::vector<std::string>> rows{
      {"id", "started", "ended", "service", "title", "paged"}};
  for (const nlohmann::json& firing : slack::child(*found, "firings")) {
    const nlohmann::json& alert = slack::child(firing, "alert");
    rows.push_back({fields::text_at(alert, "id").substr(0, kShownIdChars),
                    time_at(firing, "started_at"), time_at(firing, "ended_at"),
                    service_of(directory, alert), fields::text_at(alert, "title"),
                    names_at(firing, "paged")});
  }
  std::string text = rows.size() == 1 ? "There are no such alerts.\n" : draw_rows(rows);
  if (!fields::text_at(*found, "next").empty()) text += "There are more. Use --until or --limit.\n";
  if (slack::true_at(*found, "partial"))
    text += "This peer is still reading its alerts, so some may be missing.\n";
  std::cout << (options.json ? slack::json_text(*found) + '\n' : text);
  return kDone;
}

std::string whole_alert_text(const Directory& directory, const nlohmann::json& alert) {
  std::vector<std::vector<std::string>> rows{{"status", alert_status_text(alert)}};
  if (const nlohmann::json& next = slack::child(alert, "next"); next.is_object())
    rows.push_back({"next", names_at(next, "people") + " at " + time_at(next, "at")});
  for (const char* key : {"id", "service", "severity", "incident"}) {
    const std::string text = key == std::string_view("service") ? service_of(directory, alert)
                                                                : fields::text_at(alert, key);
    if (!text.empty()) rows.push_back({key, text});
  }
  for (const char* key : {"started_at", "reported_at"}) {
    if (!time_at(alert, key).empty()) rows.push_back({key, time_at(alert, key)});
  }
  for (const char* key : {"annotations", "labels"}) {
    const nlohmann::json& pairs = slack::child(alert, key);
    for (const auto& pair : pairs.items())
      rows.push_back({crdt::concat(key, ".", slack::escape_control(pair.key())),
                      shown_sentence(slack::string_at(pairs, pair.key()))});
  }
  for (const nlohmann::json& link : slack::child(alert, "links"))
    rows.push_back({fields::text_at(link, "label"), fields::text_at(link, "url")});
  std::string text = fields::text_at(alert, "title") + '\n' + draw_rows(rows) + '\n';
  for (const nlohmann::json& event : slack::child(alert, "history"))
    text += crdt::concat(time_at(event, "time"), "  ",
                         shown_sentence(slack::string_at(event, "text")), "\n");
  return text;
}

int show_alert(const AlertAnswerOptions& options, AdminClient& client) {
  const auto path = path_of_alert(client, options.id);
  if (!path) return failed(path.error(), client.failure());
  auto alert = client.ask("GET", *path);
  if (!alert) return failed(alert.error(), client.failure());
  // The alert is shown even if its history cannot be read.
  if (const auto history = client.ask("GET", *path + "/history"))
    (*alert)["history"] = slack::child(*history, "events");
  std::cout << (options.json ? slack::json_text(*alert) + '\n'
                             : whole_alert_text(Directory::load_or_empty(client), *alert));
  return kDone;
}

int answer_alert(const AlertAnswerOptions& options, AdminClient& client) {
  const auto path = path_of_alert(client, options.id);
  if (!path) return failed(path.error(), client.failure());
  std::string text = options.verb + ' ' + options.argument;
  if (!options.page_for.empty()) text += " for " + options.page_for;
  const auto answer = client.ask("POST", *path + "/commands", {{"text", text}});
  if (!answer) return failed(answer.error(), client.failure());
  std::cout << (options.json ? slack::json_text(*answer)
                             : shown_sentence(slack::string_at(*answer, "reply")))
            << "\n";
  return kDone;
}

}  // namespace

void add_alert_answers(CLI::App& alerts, Action& action) {
  const auto add = [&](const std::string& name, const char* what, const char* example,
                       int (*run)(const AlertAnswerOptions&, AdminClient&)) {
    const auto options = std::make_shared<AlertAnswerOptions>();
    options->verb = name == "close" ? "resolve" : name;
    CLI::App* command = alerts.add_subcommand(name, what);
    if (run != list_alerts && run != search_firings)
      command->add_option("id", options->id, "The alert's id, or its start")->required();
    add_peer_action(*command, options, action, run);
    command->add_flag("--json", options->json, "Print the result as JSON");
    command->footer("Example:\n  muster alerts " + name + ' ' + example);
    return std::pair(command, options);
  };
  const auto [list, listing] =
      add("list", "List the firing alerts, the latest last", "--service checkout", list_alerts);
  list->add_option("--state", listing->state, "firing (default), resolved, closed or all");
  list->add_option("--service", listing->service, "List only this service's alerts");
  const auto [search, searching] = add("search", "Search past and present alerts, the latest first",
                                       "--person ann --since 12h", search_firings);
  search->add_option("words", searching->argument, "Of the title or the service");
  search->add_option("--service", searching->service, "Only this service's alerts");
  search->add_option("--person", searching->person, "Only alerts that have paged this person");
  search->add_option("--since", searching->since, std::string("Only alerts since ") + kSinceForms);
  search->add_option("--until", searching->until, "Only alerts before this time");
  search->add_option("--limit", searching->limit, "How many to list, up to 1000 (default: 100)");
  add("show", "Show an alert, with its history: whom it has paged, and why", "a5d41402",
      show_alert);
  constexpr const char* kWhichPolicy = "The policy to answer for, if several are ringing";
  const auto [ack, acking] = add("ack", "Acknowledge an alert", "a5d41402", answer_alert);
  ack->add_option("--for", acking->page_for, kWhichPolicy);
  const auto [snooze, snoozing] =
      add("snooze", "Pause an alert's pages", "a5d41402 1h", answer_alert);
  snooze->add_option("duration", snoozing->argument, "Such as 30m")->required();
  snooze->add_option("--for", snoozing->page_for, kWhichPolicy);
  const auto [note, noting] =
      add("note", "Add a note to an alert's history", "a5d41402 'Freed 20 GB'", answer_alert);
  note->add_option("text", noting->argument, "Up to 495 characters")->required();
  add("close", "Close an alert until its monitor reports it again", "a5d41402", answer_alert);
}

}  // namespace node::cli
