// `muster ir`: a client for the incident API.
#include <boost/algorithm/string/join.hpp>
#include <iostream>
#include <map>
#include "node/cli/common/machine_time.h"
#include "node/cli/common/peer_action.h"
#include "node/cli/common/since_option.h"
#include "node/cli/data/commands.h"
#include "node/cli/data/ir_text.h"
#include "node/os/clock.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/form.h"
#include "slack/base/text/labels.h"

namespace node::cli {
namespace {

constexpr std::string_view kIncidentsRoute = "/api/v1/incidents";
constexpr std::size_t kIncidentsPerPage = 200;

struct IrOptions {
  AdminOptions admin;
  std::string incident;
  std::vector<std::string> words;
  std::map<std::string, std::string> fields;  // Options that are passed on under their names.
  std::vector<std::string> labels;
  std::string idempotency_key;
  std::size_t limit = 50;
  bool is_private = false;
  bool json = false;

  [[nodiscard]] std::string text() const { return boost::algorithm::join(words, " "); }
  [[nodiscard]] std::string path(std::string_view rest = {}) const {
    return std::string(kIncidentsRoute).append("/").append(incident).append(rest);
  }
  [[nodiscard]] std::string query() const {
    std::string all = "?";
    for (const auto& [name, value] : fields) all += slack::form_encode(name, value) + '&';
    return all;
  }
};

using IrPrinter = std::string (*)(const nlohmann::json& response);

int print_response(const IrOptions& options, const AdminClient& client,
                   const crdt::Result<nlohmann::json>& response, IrPrinter print) {
  if (!response) {
    // The choices of a refused command are on lines of their own.
    std::cerr << "muster: " << terminal_lines(response.error().message);
    return client.failure();
  }
  std::cout << (options.json ? response->dump() + '\n' : print(*response));
  return kDone;
}

int list_incidents(const IrOptions& given, AdminClient& client) {
  IrOptions options = given;
  for (auto& [name, value] : options.fields) {
    if (name != "since" && name != "until") continue;
    if (const auto typed = typed_instant(value, slack::Tense::kPast); !typed)
      return failed(typed.error(), kUnusable);
    // The peer explains what is wrong with any other value.
    if (const auto time = parse_since(value, read_clock().wall))
      value = slack::timestamp_text(*time);
  }
  nlohmann::json all = nlohmann::json::array();
  bool partial = false;
  std::string after;
  do {
    const std::size_t limit = std::min(options.limit - all.size(), kIncidentsPerPage);
    const auto page = client.ask("GET", std::string(kIncidentsRoute) + options.query() +
                                            slack::form_encode("q", options.text()) +
                                            "&limit=" + std::to_string(limit) + "&after=" + after);
    if (!page) return failed(page.error(), client.failure());
    for (const nlohmann::json& one : slack::child(*page, "incidents")) all.push_back(one);
    partial = partial || slack::true_at(*page, "partial");
    after = slack::string_at(*page, "next");
  } while (!after.empty() && all.size() < options.limit);
  std::cout << (options.json
                    ? nlohmann::json{{"incidents", all}, {"partial", partial}}.dump() + '\n'
                    : incident_list_text(all));
  if (!after.empty()) std::cerr << "More incidents match. Raise --limit to list them.\n";
  if (partial) std::cerr << "The list may be incomplete: the peer is still building its index.\n";
  return kDone;
}

int show_incident(const IrOptions& given, AdminClient& client) {
  IrOptions options = given;
  if (options.fields.contains("at")) {
    const auto time = typed_instant(options.fields["at"], slack::Tense::kPast);
    if (!time) return failed(time.error(), kUnusable);
    options.fields["at"] = *time;
  }
  return print_response(options, client, client.ask("GET", options.path(options.query())),
                        incident_text);
}

int show_timeline(const IrOptions& options, AdminClient& client) {
  return print_response(
      options, client, client.ask("GET", options.path("/timeline")),
      [](const nlohmann::json& body) { return timeline_text(slack::child(body, "timeline")); });
}

int export_postmortem(const IrOptions& options, AdminClient& client) {
  const auto answer =
      client.call("GET", options.path(options.json ? "/postmortem?format=json" : "/postmortem"));
  if (!answer) return failed(answer.error(), client.failure());
  if (answer->status != 200) return failed(refusal_in(*answer), client.failure());
  std::cout << answer->body;
  return kDone;
}

int declare_from_cli(const IrOptions& options, AdminClient& client) {
  nlohmann::json body = options.fields;
  body["title"] = options.text();
  body["private"] = options.is_private;
  for (const std::string& label : options.labels) {
    auto [name, value] = slack::split_tag(label);
    body["labels"][name] = std::move(value);
  }
  return print_response(
      options, client, client.post(kIncidentsRoute, body, options.idempotency_key),
      [](const nlohmann::json& result) {
        return terminal_lines(slack::string_at(slack::child(result, "incident"), "id"));
      });
}

int run_ir_command(const IrOptions& options, AdminClient& client) {
  return print_response(
      options, client,
      client.post(options.path("/commands"), {{"text", options.text()}}, options.idempotency_key),
      [](const nlohmann::json& result) {
        return terminal_lines(slack::string_at(result, "reply"));
      });
}

// Builds one subcommand of `muster ir`.
struct IrCommand {
  IrCommand(CLI::App& ir, Action& action, const std::string& name, const char* description,
            const char* example, int (*run)(const IrOptions&, AdminClient&))
      : command(*ir.add_subcommand(name, description)) {
    add_peer_action(command, options, action, run);
    command.add_flag("--json", options->json, "Print JSON");
    command.footer("Example:\n  muster ir " + name + ' ' + example);
  }

  IrCommand& incident() {
    command.add_option("incident", options->incident, "The incident's id")
        ->required()
        ->check(objection_to_incident_id);
    return *this;
  }

  IrCommand& field(const std::string& name, const char* description) {
    const auto store = [fields = &options->fields, name](const std::string& value) {
      (*fields)[name] = value;
    };
    command.add_option_function<std::string>("--" + name, store, description);
    return *this;
  }

  IrCommand& writes(const char* name, const char* description) {
    command.add_option(name, options->words, description)->required();
    command.add_option("--idempotency-key", options->idempotency_key,
                       "A key that makes it safe to repeat the command, even on another peer");
    return *this;
  }

  CLI::App& command;
  std::shared_ptr<IrOptions> options = std::make_shared<IrOptions>();
};

}  // namespace

void add_ir(CLI::App& app, Action& action) {
  CLI::App& ir = *app.add_subcommand("ir", "List, declare and work on incidents without Slack");
  ir.require_subcommand(1);
  ir.footer("Example:\n  muster ir list --state open");

  IrCommand list(ir, action, "list", "List and search incidents", "--state open", list_incidents);
  list.command.add_option("words", list.options->words, "Search for these words");
  list.command.add_option("--limit", list.options->limit, "List at most this many (default 50)")
      ->check(CLI::PositiveNumber);
  list.field("state", "One of open, resolved, undeclared or all (the default)")
      .field("severity", "Only this severity")
      .field("service", "Only this service")
      .field("label", "Only those with this label, such as region=eu")
      .field("lead", "Only those with this lead: a name, a handle, a Slack user id, or me")
      .field("since", "Only those that started since this date, time or age, such as 7d")
      .field("until", "Only those that started before this date, time or age");

  IrCommand declare(ir, action, "declare", "Declare an incident and print its id",
                    "'Checkout is down'", declare_from_cli);
  declare.writes("title", "The title")
      .field("severity", "A severity, such as 2")
      .field("service", "The service. It is not paged")
      .field("lead", "A name, a handle, a Slack user id, or me")
      .field("workspace", "The id of the workspace in which to create the channel");
  declare.command.add_option("--label", declare.options->labels, "A label, such as region=eu")
      ->allow_extra_args(false);
  declare.command.add_flag("--private", declare.options->is_private, "Create a private channel");

  IrCommand(ir, action, "show", "Show an incident and its tasks", "T012AB/C034CD", show_incident)
      .incident()
      .field("at", "Show it as it was at this time, such as 'Mon 4 Jan 09:00'");
  IrCommand(ir, action, "run", "Run an /ir command, as a token would", "T012AB/C034CD 'done 3'",
            run_ir_command)
      .incident()
      .writes("command", "The command, such as 'add check the disks'");
  IrCommand(ir, action, "timeline", "Print the timeline", "T012AB/C034CD", show_timeline)
      .incident();
  IrCommand(ir, action, "postmortem", "Print the postmortem as Markdown", "T012AB/C034CD",
            export_postmortem)
      .incident();
  add_ir_resolve(ir, action);
}

}  // namespace node::cli
