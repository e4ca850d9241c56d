// `muster events`: prints the stored incident events, and optionally new ones as they happen.
#include <CLI/CLI.hpp>
#include <iostream>
#include <memory>
#include <optional>
#include "node/cli/common/since_option.h"
#include "node/cli/common/stream_client.h"
#include "node/cli/data/commands.h"
#include "node/cli/data/recent_ids.h"
#include "node/feed/feed.h"
#include "node/os/clock.h"
#include "node/os/log.h"
#include "slack/base/json/exact_json.h"
#include "slack/base/text/form.h"

namespace node::cli {
namespace {

constexpr std::size_t kEventIdsRemembered = 1'800'000;  // Fills a table of 18 MiB; there are two.

struct EventsOptions {
  AdminOptions admin;
  std::optional<std::string> type;
  std::optional<std::string> incident;
  std::optional<std::string> since;
  bool follow = false;
  bool json = false;
};

crdt::Result<std::string> events_target(const EventsOptions& options) {
  std::string target = options.follow ? "/events?follow=true" : "/events?follow=false";
  if (options.type) target += '&' + slack::form_encode("type", *options.type);
  if (options.incident) target += '&' + slack::form_encode("incident", *options.incident);
  if (options.since) {
    const auto since = parse_since(*options.since, read_clock().wall);
    if (!since) return since.error();
    target += "&since=" + std::to_string(since->time_since_epoch() / std::chrono::seconds(1));
  }
  return target;
}

void print_event_line(const nlohmann::json& event) {
  const auto text = [&](const char* name) { return escape_control(slack::string_at(event, name)); };
  const std::string alert = slack::string_at(slack::child(event, "alert"), "id");
  const char* value = event.contains("command") ? "command" : "new";
  std::cout << text("time") << '\t' << (alert.empty() ? text("incident") : alert) << '\t'
            << escape_control(slack::string_at(slack::child(event, "actor"), "id")) << '\t'
            << text("type") << '\t' << text("number") << '\t' << text("subject") << '\t'
            << text(alert.empty() ? value : "text") << '\n';
}

int print_events(const EventsOptions& options) {
  const auto target = events_target(options);
  if (!target) return failed(target.error(), kUnusable);
  RecentIds printed(kEventIdsRemembered);
  const auto on_message = [&](std::string_view name, const nlohmann::json& event) {
    if (name != kIncidentMessage && name != kAlertMessage) return;
    if (!printed.insert(slack::string_at(event, "id") + slack::string_at(event, "version"))) return;
    if (!options.json) return print_event_line(event);
    std::cout << slack::exact_json_text(event) << '\n';
  };
  return read_stream(options.admin, {*target, {}, options.follow, on_message});
}

}  // namespace

void add_events(CLI::App& app, Action& action) {
  auto options = std::make_shared<EventsOptions>();
  CLI::App* command =
      app.add_subcommand("events", "Print incident events for external read models");
  add_admin_options(*command, options->admin);
  command->add_flag("-f,--follow", options->follow, "Keep printing new events as they happen");
  command->add_option("--type", options->type, "Only these types, such as task.added,incident.*");
  command->add_option("--incident", options->incident, "Only this incident, such as T012AB/C034CD");
  command->add_option("--since", options->since, std::string("Only events since ") + kSinceForms);
  command->add_flag("--json", options->json, "Print one JSON object per line");
  command->footer(
      "Columns are time, incident, actor, type, task number, subject and new value, separated by\n"
      "tabs. Events contain the text of private incidents, so this needs an operator's token.\n"
      "--type 'history.*' prints the events of alerts, with the alert's id and a sentence.\n\n" +
      std::string(failover_help()) + "Example:\n  muster events --since 2026-01-31 --follow");
  command->callback([options, &action] {
    require_peer(options->admin);
    action = [options] { return print_events(*options); };
  });
}

}  // namespace node::cli
