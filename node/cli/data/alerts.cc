// `muster alerts test`: shows which rule an alert would take, and what would happen.
#include <CLI/CLI.hpp>
#include <iostream>
#include <map>
#include <memory>
#include <vector>
#include "node/cli/common/admin_client.h"
#include "node/cli/common/machine_time.h"
#include "node/cli/common/peer_action.h"
#include "node/cli/common/status_table.h"
#include "node/cli/data/commands.h"
#include "node/findings/fields.h"
#include "node/os/clock.h"
#include "node/os/named_file.h"
#include "slack/base/json/json_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/form.h"
#include "slack/base/text/typed_text.h"
#include "slack/features/alerts/formats/body.h"

namespace node::cli {
namespace {

struct AlertTestOptions {
  AdminOptions admin;
  std::vector<std::string> labels;
  std::string file;
  std::string source = "alertmanager";
  std::string token;
  bool json = false;
};

crdt::Result<nlohmann::json> delivery_of_labels(const std::vector<std::string>& words) {
  nlohmann::json labels = nlohmann::json::object();
  for (const std::string_view word : words) {
    const std::size_t equals = word.find('=');
    const std::string name(slack::trim(word.substr(0, equals)));
    if (equals == std::string_view::npos || name.empty()) {
      return crdt::Error("expected NAME=VALUE; found " + slack::quote_typed(word));
    }
    std::string_view value = slack::trim(word.substr(equals + 1));
    if (value.size() >= 2 && value.front() == '"' && value.back() == '"') {
      value = value.substr(1, value.size() - 2);
    }
    labels[name].push_back(value);
  }
  for (nlohmann::json& values : labels) {  // As a monitor sends them.
    if (values.size() == 1) values = values.front();
  }
  nlohmann::json body{{"groupKey", "muster alerts test"}};
  body["alerts"].push_back(
      {{"labels", labels}, {"startsAt", slack::timestamp_text(read_clock().wall)}});
  return body;
}

// Whatever a monitor can send is sent as it is. YAML is sent as JSON.
crdt::Result<std::string> delivery_to_test(const AlertTestOptions& options) {
  if (options.file.empty()) {
    if (options.labels.empty())
      return crdt::Error("give labels such as severity=critical, or a webhook's body with --file");
    const auto delivery = delivery_of_labels(options.labels);
    if (!delivery) return delivery.error();
    return slack::json_text(*delivery);
  }
  auto text = read_text_input(options.file);
  if (!text || slack::equal_ignoring_case(options.source, "email") ||
      slack::alerts::parse_sent_body(*text))
    return text;
  const auto value = slack::parse_edited_file(*text);
  if (!value) return crdt::Error(options.file + ": " + value.error().message);
  return value->is_string() ? *text : slack::json_text(*value);
}

void print_alert_plan(const nlohmann::json& alert, bool shows_labels, bool has_incident) {
  const auto line = [](const std::string& label, const std::string& value) {
    if (!value.empty()) std::cout << "  " << label << ": " << value << "\n";
  };
  const auto rule = slack::number_at(alert, "rule");
  std::cout << fields::text_at(alert, "name") << " (" << fields::text_at(alert, "status") << ")\n";
  line("rule", rule ? "rules[" + std::to_string(*rule) + "]" : "none matches");
  if (slack::true_at(alert, "ignore")) return line("ignored", "yes");
  const std::string severity = fields::text_at(alert, "severity");
  line("severity", severity.empty() ? "none" : severity);
  line("service", fields::text_at(alert, "service"));
  if (slack::child(alert, "service").is_string())
    line("urgent", slack::true_at(alert, "urgent") ? "yes" : "no");
  if (has_incident) line("channel", slack::true_at(alert, "private") ? "private" : "public");
  std::string labels;
  for (const auto& label : slack::child(alert, "labels").items()) {
    labels.append(labels.empty() ? "" : ", ")
        .append(slack::escape_control(label.key()))
        .append("=");
    labels += fields::text_at(slack::child(alert, "labels"), label.key());
  }
  if (shows_labels) line("labels", labels);
  for (const char* key : {"workspace", "lead", "playbook", "page"}) {
    line(key, fields::text_at(alert, key));
  }
  const nlohmann::json& roles = slack::child(alert, "roles");
  for (const auto& role : roles.items()) {
    line("role " + slack::escape_control(role.key()), fields::text_at(roles, role.key()));
  }
  for (const nlohmann::json& problem : slack::child(alert, "problems")) {
    if (problem.is_string()) line("warning", slack::escape_control(problem.get<std::string>()));
  }
}

std::string predicted_result(const nlohmann::json& plan) {
  if (const std::string service = fields::text_at(plan, "service"); !service.empty())
    return "would go to the service " + service + ", without an incident";
  const std::string incident = fields::text_at(plan, "incident");
  const std::map<std::string, std::string> results{
      {"opened", "would open a new incident"},
      {"updated", "would update the incident " + incident},
      {"repeated", "would change nothing, because " + incident + " already has its alerts"},
      {"capped", "would go to the summary of an alert storm"},
      {"unmatched", "would only resolve alerts that no incident has"},
      {"ignored", "would be ignored"}};
  const auto found = results.find(fields::text_at(plan, "action"));
  return found == results.end() ? fields::text_at(plan, "action") : found->second;
}

int run_alert_test(const AlertTestOptions& options) {
  const auto body = delivery_to_test(options);  // Before the client drops privileges.
  if (!body) return failed(body.error(), kUnusable);
  auto client = AdminClient::open(options.admin);
  if (!client) return failed(client.error(), kUnusable);
  const auto plan =
      client->upload("/api/v1/alert-rules/test?" + slack::form_encode("source", options.source) +
                         '&' + slack::form_encode("token", options.token),
                     "application/json", *body);
  if (!plan) return failed(plan.error(), client->failure());
  if (options.json) {
    std::cout << slack::json_text(*plan) << "\n";
    return kDone;
  }
  for (const nlohmann::json& alert : slack::child(*plan, "alerts"))
    print_alert_plan(alert, !options.file.empty(), !plan->contains("service"));
  std::cout << "Dry run: this delivery " << predicted_result(*plan) << ".\n";
  return kDone;
}

struct HeartbeatListOptions {
  AdminOptions admin;
  bool json = false;
};

int print_heartbeats(const HeartbeatListOptions& options, AdminClient& client) {
  const auto answer = client.ask("GET", "/api/v1/heartbeats");
  if (!answer) return failed(answer.error(), client.failure());
  if (options.json) {
    std::cout << slack::json_text(*answer) << "\n";
    return kDone;
  }
  std::vector<std::vector<std::string>> rows{
      {"name", "state", "every", "grace", "last beat", "due"}};
  for (const nlohmann::json& one : slack::child(*answer, "heartbeats")) {
    std::vector<std::string>& row = rows.emplace_back();
    for (const char* key : {"name", "state", "every", "grace"})
      row.push_back(fields::text_at(one, key));
    row.insert(row.end(), {time_at(one, "last_at"), time_at(one, "due_at")});
  }
  std::cout << (rows.size() > 1 ? draw_rows(rows)
                                : "There are no heartbeats. Declare one with `muster apply`.\n");
  return kDone;
}

}  // namespace

void add_alerts(CLI::App& app, Action& action) {
  const auto options = std::make_shared<AlertTestOptions>();
  CLI::App* alerts = app.add_subcommand("alerts", "List and answer alerts, or try the alert rules");
  alerts->require_subcommand(1);
  const std::string example =
      "Examples:\n  muster alerts test alertname=DiskFull severity=critical team=db\n"
      "  muster alerts test --file body.json --source grafana";
  alerts->footer(example);
  add_alert_answers(*alerts, action);
  CLI::App* test =
      alerts->add_subcommand("test", "Show which rule an alert would take, and what would happen");
  CLI::Option* labels = test->add_option("labels", options->labels, "The labels, as NAME=VALUE");
  test->add_option("--file", options->file, "A webhook's body, or - for standard input")
      ->excludes(labels);
  test->add_option(
      "--source", options->source,
      "The body's source, such as grafana, pagerduty or generic (default: alertmanager)");
  test->add_option("--sender", options->token,
                   "The name of the monitor's token, to find the incidents that it has opened");
  add_admin_options(*test, options->admin);
  test->add_flag("--json", options->json, "Print the result as JSON");
  test->footer("Nothing is stored.\n\n" + example);
  test->callback([options, &action] {
    require_peer(options->admin);
    action = [options] { return run_alert_test(*options); };
  });
  const auto listing = std::make_shared<HeartbeatListOptions>();
  CLI::App* heartbeats =
      alerts->add_subcommand("heartbeats", "List the heartbeats, and when each last arrived");
  add_peer_action(*heartbeats, listing, action, print_heartbeats);
  heartbeats->add_flag("--json", listing->json, "Print the result as JSON");
  heartbeats->footer("Example:\n  muster alerts heartbeats");
}

}  // namespace node::cli
