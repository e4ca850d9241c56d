// `muster oncall`: shows who is on call, or a schedule's shifts.
#include <CLI/CLI.hpp>
#include <iostream>
#include <memory>
#include "node/cli/common/machine_time.h"
#include "node/cli/common/peer_action.h"
#include "node/cli/common/status_table.h"
#include "node/cli/data/commands.h"
#include "node/findings/fields.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"

namespace node::cli {
namespace {

struct OnCallOptions {
  AdminOptions admin;
  std::string schedule;
  bool json = false;
};

// `names` maps ids to names.
std::string duty_text(const nlohmann::json& duty, const nlohmann::json& names) {
  fields::Names people = fields::texts_at(duty, "people");
  for (std::string& id : people) {
    if (names.contains(id)) id = fields::text_at(names, id);
  }
  return people.empty() ? "Nobody" : fields::comma_list(people);
}

int print_shifts(const OnCallOptions& options, AdminClient& client) {
  const std::string name = slack::to_lower(slack::trim(options.schedule));
  if (!slack::is_name(name))
    return failed(crdt::Error("expected a schedule's name from `muster oncall`"), kUnusable);
  const auto schedule = client.ask("GET", "/api/v1/schedules/" + name);
  if (!schedule) return failed(schedule.error(), client.failure());
  std::vector<std::vector<std::string>> rows{{"start", "end", "on call"}};
  for (const nlohmann::json& shift : slack::child(*schedule, "shifts")) {
    rows.push_back({time_at(shift, "start"), time_at(shift, "end"),
                    duty_text(shift, slack::child(*schedule, "names"))});
  }
  std::cout << (options.json ? slack::json_text(*schedule) + '\n' : draw_rows(rows));
  return kDone;
}

int print_on_call(const OnCallOptions& options, AdminClient& client) {
  if (!options.schedule.empty()) return print_shifts(options, client);
  const auto directory = client.ask("GET", "/api/v1/directory");
  if (!directory) return failed(directory.error(), client.failure());
  nlohmann::json names = nlohmann::json::object();
  for (const nlohmann::json& person : slack::child(*directory, "people"))
    names[slack::string_at(person, "id")] = slack::string_at(person, "name");
  const nlohmann::json& schedules = slack::child(*directory, "schedules");
  std::vector<std::vector<std::string>> rows{{"schedule", "on call", "until", "next"}};
  for (const nlohmann::json& one : schedules) {
    rows.push_back({fields::text_at(one, "name"), duty_text(one, names), time_at(one, "until"),
                    fields::text_at(names, slack::string_at(one, "next"))});
  }
  const std::string text = schedules.empty() ? "There are no schedules.\n" : draw_rows(rows);
  std::cout << (options.json ? slack::json_text({{"schedules", schedules}, {"names", names}}) + '\n'
                             : text);
  return kDone;
}

}  // namespace

void add_on_call(CLI::App& app, Action& action) {
  const auto options = std::make_shared<OnCallOptions>();
  CLI::App* command = app.add_subcommand("oncall", "Show who is on call, or a schedule's shifts");
  command->add_option("schedule", options->schedule, "Show its shifts of the next 14 days");
  add_peer_action(*command, options, action, print_on_call);
  command->add_flag("--json", options->json, "Print the result as JSON");
  command->footer("Examples:\n  muster oncall\n  muster oncall primary");
}

}  // namespace node::cli
