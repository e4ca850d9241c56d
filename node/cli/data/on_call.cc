// `muster oncall`: shows who is on call, a schedule's shifts, or whom a service pages.
#include <CLI/CLI.hpp>
#include <iostream>
#include <memory>
#include "node/cli/common/directory.h"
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

using DutyRows = std::vector<std::vector<std::string>>;

struct OnCallOptions {
  AdminOptions admin;
  std::string name;
  bool json = false;
};

std::string schedule_path(std::string_view key) { return "/api/v1/schedules/" + path_part(key); }

// Drops the last column if only its heading has text.
std::string draw_duties(DutyRows rows) {
  const auto is_blank = [](const std::vector<std::string>& row) { return row.back().empty(); };
  if (std::all_of(rows.begin() + 1, rows.end(), is_blank)) rows.front().back().clear();
  return draw_rows(rows);
}

// RFC 3339 times in UTC sort as text.
bool times_overlap(const nlohmann::json& one, const nlohmann::json& other) {
  return slack::string_at(one, "start") < slack::string_at(other, "end") &&
         slack::string_at(other, "start") < slack::string_at(one, "end");
}

class OnCallReport {
 public:
  OnCallReport(const OnCallOptions& options, AdminClient& client, Directory directory)
      : options_(options), client_(client), directory_(std::move(directory)) {}

  int print() {
    if (options_.name.empty()) return print_overview();
    std::string key = slack::to_lower(slack::trim(options_.name));
    // The peer also knows a schedule's former names.
    if (slack::is_name(key) && directory_.find("services", key).is_null() &&
        directory_.find("policies", key).is_null()) {
      if (const auto schedule = client_.ask("GET", schedule_path(key)))
        return print_shifts(*schedule);
    }
    const auto found = directory_.complete({"schedules", "services", "policies"}, options_.name);
    if (!found) return failed(found.error(), kUnusable);
    if (found->empty()) {
      return failed(crdt::Error("there is no schedule, service or policy " +
                                slack::quote_typed(options_.name)),
                    slack::is_name(key) ? kFailed : kUnusable);
    }
    if (directory_.find("schedules", *found).is_null()) return print_steps(*found);
    const auto schedule = client_.ask("GET", schedule_path(*found));
    return schedule ? print_shifts(*schedule) : failed(schedule.error(), client_.failure());
  }

 private:
  int show(const nlohmann::json& json, const std::string& text) const {
    std::cout << (options_.json ? slack::json_text(json) + '\n' : text);
    return kDone;
  }

  [[nodiscard]] std::string people_text(const nlohmann::json& shift) const {
    fields::Names people = fields::texts_at(shift, "people");
    for (std::string& id : people) id = directory_.shown({"people"}, id);
    return people.empty() ? "Nobody" : fields::comma_list(people);
  }

  [[nodiscard]] std::string backup_text(const nlohmann::json& schedule,
                                        const nlohmann::json& shift) const {
    std::string text;
    for (const nlohmann::json& backup : slack::child(schedule, "backup")) {
      if (!times_overlap(backup, shift)) continue;
      text +=
          (text.empty() ? "" : ", from " + time_at(backup, "start") + ' ') + people_text(backup);
    }
    return text;
  }

  // The peer cuts the first and the last shift at the edges of its two weeks.
  int print_shifts(const nlohmann::json& schedule) {
    const nlohmann::json& shifts = slack::child(schedule, "shifts");
    if (options_.json) return show(schedule, "");
    DutyRows rows{{"start", "end", "on call", "backup"}};
    for (const nlohmann::json& shift : shifts) {
      rows.push_back({rows.size() == 1 ? "now" : time_at(shift, "start"), time_at(shift, "end"),
                      people_text(shift), backup_text(schedule, shift)});
    }
    if (!shifts.empty()) {
      const auto last =
          client_.ask("GET", schedule_path(slack::string_at(schedule, "name")) +
                                 "/on-call?at=" + slack::string_at(shifts.back(), "start"));
      if (!last) return failed(last.error(), client_.failure());
      rows.back()[1] = end_text(*last);
    }
    // The form for a new team gives its schedule and its service one name.
    const std::string key = slack::string_at(schedule, "name");
    if (directory_.find("services", key).is_null())
      return show(schedule, draw_duties(std::move(rows)));
    std::cout << draw_duties(std::move(rows)) << '\n';
    return print_steps(key);
  }

  static std::string end_text(const nlohmann::json& duty) {
    return slack::child(duty, "until").is_null() ? "no end" : time_at(duty, "until");
  }

  int print_overview() {
    const nlohmann::json& schedules = directory_.list("schedules");
    DutyRows rows{{"schedule", "on call", "until", "then", "backup"}};
    for (const nlohmann::json& one : options_.json ? nlohmann::json::array() : schedules) {
      const std::string key = slack::string_at(one, "name");
      const auto schedule = client_.ask("GET", schedule_path(key));
      if (!schedule) return failed(schedule.error(), client_.failure());
      const nlohmann::json& shifts = slack::child(*schedule, "shifts");
      const nlohmann::json& backup = slack::child(*schedule, "backup");
      rows.push_back({directory_.shown({"schedules"}, key),
                      people_text(shifts.empty() ? one : shifts.front()), end_text(one),
                      directory_.shown({"people"}, slack::string_at(one, "next")),
                      backup.empty() ? "" : people_text(backup.front())});
    }
    nlohmann::json names = nlohmann::json::object();
    for (const nlohmann::json& person : directory_.list("people"))
      names[slack::string_at(person, "id")] = slack::string_at(person, "name");
    const std::string table = draw_duties(std::move(rows));
    return show({{"schedules", schedules}, {"names", names}},
                schedules.empty() ? "There are no schedules.\n" : table);
  }

  // Takes a service or a policy.
  int print_steps(const std::string& key) {
    const nlohmann::json& service = directory_.find("services", key);
    const std::string policy = service.is_null() ? key : slack::string_at(service, "policy");
    std::string text = service.is_null() ? "" : directory_.shown({"services"}, key);
    if (policy.empty()) {
      return show({{"policy", nullptr}, {"steps", nlohmann::json::array()}},
                  text + " has no policy.\n");
    }
    const auto forecast = client_.ask("GET", "/api/v1/policies/" + path_part(policy) + "/on-call");
    if (!forecast) return failed(forecast.error(), client_.failure());
    DutyRows rows{{"step", "after", "pages"}};
    for (const nlohmann::json& step : slack::child(*forecast, "steps")) {
      fields::Names names;
      for (const nlohmann::json& person : slack::child(step, "people"))
        names.push_back(fields::text_at(person, "name"));
      const std::uint64_t after = fields::count_at(step, "after_seconds");
      rows.push_back({std::to_string(rows.size()),
                      after == 0 ? "at once" : fields::seconds_text(after),
                      names.empty() ? "Nobody" : fields::comma_list(names)});
    }
    const std::string shown = directory_.shown({"policies", "schedules"}, policy);
    text = text.empty() ? "If " + shown + " began now:\n"
                        : "If " + text + " paged now, by " + shown + ":\n";
    return show(*forecast, text + draw_rows(rows));
  }

  const OnCallOptions& options_;
  AdminClient& client_;
  Directory directory_;
};

int print_on_call(const OnCallOptions& options, AdminClient& client) {
  auto directory = Directory::load(client);
  if (!directory) return failed(directory.error(), client.failure());
  return OnCallReport(options, client, *std::move(directory)).print();
}

}  // namespace

void add_on_call(CLI::App& app, Action& action) {
  const auto options = std::make_shared<OnCallOptions>();
  CLI::App* command = app.add_subcommand("oncall", "Show who is on call, or a schedule's shifts");
  command->add_option(
      "name", options->name,
      "A schedule, for two weeks of shifts. A service or a policy, for whom it pages");
  add_admin_options(*command, options->admin);
  add_on_call_report(*command, options->admin, action);
  command->require_subcommand(0, 1);
  command->callback([command, options, &action] {
    if (!command->get_subcommands().empty()) return;
    require_peer(options->admin);
    action = [options] {
      return run_with_peer(*options, print_on_call, AdminClient::kAnswerWithin);
    };
  });
  command->add_flag("--json", options->json, "Print the result as JSON");
  command->footer(
      "Times are in this machine's zone.\n\n"
      "Examples:\n  muster oncall\n  muster oncall primary\n  muster oncall 'Checkout API'\n"
      "  muster oncall report");
}

}  // namespace node::cli
