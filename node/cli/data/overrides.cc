// `muster overrides`: hands a shift over, and lists and ends such overrides.
#include <CLI/CLI.hpp>
#include <iostream>
#include <memory>
#include "crdt/base/duration.h"
#include "node/cli/common/directory.h"
#include "node/cli/common/machine_time.h"
#include "node/cli/common/peer_action.h"
#include "node/cli/common/status_table.h"
#include "node/cli/data/commands.h"
#include "node/findings/fields.h"
#include "node/os/clock.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"

namespace node::cli {
namespace {

struct OverrideOptions {
  AdminOptions admin;
  std::string schedule;
  std::string person;
  std::string replaces;
  std::string start;
  std::string end;
  std::string duration;
  std::string id;
  bool adds = false;
  bool json = false;
};

struct NamedSchedule {
  Directory directory;
  nlohmann::json body;

  [[nodiscard]] std::string key() const { return slack::string_at(body, "name"); }
  [[nodiscard]] std::string path() const {
    return "/api/v1/schedules/" + path_part(key()) + "/overrides";
  }
  [[nodiscard]] std::string name_at(const nlohmann::json& one, std::string_view field) const {
    return directory.shown({"people"}, slack::string_at(one, field));
  }
};

crdt::Result<NamedSchedule> load_named_schedule(AdminClient& client, const std::string& typed) {
  auto directory = Directory::load(client);
  if (!directory) return directory.error();
  auto body = client.ask("GET", "/api/v1/schedules/" + path_part(typed));
  if (!body) {
    const auto key = directory->complete({"schedules"}, typed);
    if (!key) return key.error();
    if (!key->empty()) body = client.ask("GET", "/api/v1/schedules/" + path_part(*key));
  }
  if (!body) return body.error();
  return NamedSchedule{*std::move(directory), *std::move(body)};
}

// A date alone is its start in this machine's zone.
crdt::Result<crdt::WallTime> override_time(const char* flag, std::string_view typed) {
  typed = slack::trim(typed);
  const auto text = typed_instant(crdt::concat(typed, slack::parse_date(typed) ? " 00:00" : ""),
                                  slack::Tense::kFuture);
  if (!text) return crdt::Error(crdt::concat(flag, ": ", text.error().message));
  if (const auto time = slack::parse_rfc3339(*text)) return *time;
  return crdt::Error(crdt::concat(flag, ": expected a time such as ", kTimeForms));
}

crdt::Result<nlohmann::json> override_request(const OverrideOptions& options,
                                              const Directory& directory) {
  if (options.duration.empty() && options.end.empty())
    return crdt::Error("give the length, as in --for 8h, or --until TIME");
  const auto start =
      options.start.empty() ? read_clock().wall : override_time("--from", options.start);
  if (!start) return start.error();
  const auto length = crdt::parse_duration(options.duration);
  if (options.end.empty() && !length)
    return crdt::Error("--for: expected a duration such as 8h or 2d");
  const auto end =
      length ? crdt::WallTime(*start + *length) : override_time("--until", options.end);
  if (!end) return end.error();
  nlohmann::json body{{"person", nullptr}, {"end", slack::timestamp_text(*end)}};
  if (!options.start.empty()) body["start"] = slack::timestamp_text(*start);
  if (options.adds) body["adds"] = true;
  const bool is_for_nobody = slack::equal_ignoring_case(options.person, "nobody");
  if (!is_for_nobody) body["person"] = options.person;
  if (!options.replaces.empty()) body["replaces"] = options.replaces;
  for (const char* field : {"person", "replaces"}) {
    const auto key = directory.complete({"people"}, slack::string_at(body, field));
    if (!key) return key.error();
    if (!key->empty()) body[field] = *key;
  }
  return body;
}

int add_override(const OverrideOptions& options, AdminClient& client) {
  const auto schedule = load_named_schedule(client, options.schedule);
  if (!schedule) return failed(schedule.error(), client.failure());
  const auto body = override_request(options, schedule->directory);
  if (!body) return failed(body.error(), kUnusable);
  const auto added = client.ask("POST", schedule->path(), *body);
  if (!added) return failed(added.error(), client.failure());
  std::cout << (options.json ? slack::json_text(*added) : fields::text_at(*added, "id")) << '\n';
  if (options.json) return kDone;
  const std::string person = schedule->name_at(*body, "person");
  const std::string replaced = schedule->name_at(*body, "replaces");
  std::cerr << (person.empty() ? "Nobody" : person) << " is on call for "
            << schedule->directory.shown({"schedules"}, schedule->key()) << " from "
            << (options.start.empty() ? "now" : time_at(*body, "start")) << " until "
            << time_at(*body, "end") << (options.adds ? ", beside " : ", in place of ")
            << (replaced.empty() ? "whoever has a shift then" : replaced) << ".\n";
  return kDone;
}

int list_overrides(const OverrideOptions& options, AdminClient& client) {
  const auto schedule = load_named_schedule(client, options.schedule);
  if (!schedule) return failed(schedule.error(), client.failure());
  const nlohmann::json& overrides = slack::child(schedule->body, "overrides");
  std::vector<std::vector<std::string>> rows{{"id", "start", "end", "on call", "in place of"}};
  for (const nlohmann::json& one : overrides) {
    const auto either = [](const std::string& text, const char* other) {
      return text.empty() ? other : text;
    };
    rows.push_back({either(fields::text_at(one, "id"), "(in the schedule)"), time_at(one, "start"),
                    time_at(one, "end"), either(schedule->name_at(one, "person"), "Nobody"),
                    either(schedule->name_at(one, "replaces"),
                           slack::true_at(one, "adds") ? "nobody" : "everyone")});
  }
  const std::string text = overrides.empty() ? "There are no overrides.\n" : draw_rows(rows);
  std::cout << (options.json ? slack::json_text({{"overrides", overrides}}) + '\n' : text);
  return kDone;
}

int end_override(const OverrideOptions& options, AdminClient& client) {
  if (!slack::is_name(options.id) || options.id.starts_with('.'))
    return failed(crdt::Error("expected an id from `muster overrides list`"), kUnusable);
  const auto schedule = load_named_schedule(client, options.schedule);
  if (!schedule) return failed(schedule.error(), client.failure());
  const auto ended = client.ask("DELETE", schedule->path() + '/' + options.id);
  if (!ended) return failed(ended.error(), client.failure());
  std::cout << (options.json ? slack::json_text(*ended) : "The override has ended.") << '\n';
  return kDone;
}

}  // namespace

void add_overrides(CLI::App& app, Action& action) {
  CLI::App* group = app.add_subcommand("overrides", "Hand a shift over to someone else");
  group->require_subcommand(1);
  group->footer("Example:\n  muster overrides add primary tom --for 8h");
  const auto add = [&](const std::string& name, const char* what, const char* example,
                       int (*run)(const OverrideOptions&, AdminClient&)) {
    const auto options = std::make_shared<OverrideOptions>();
    CLI::App* command = group->add_subcommand(name, what);
    command->add_option("schedule", options->schedule, "The schedule's name")->required();
    add_peer_action(*command, options, action, run);
    command->add_flag("--json", options->json, "Print the result as JSON");
    command->footer("Example:\n  muster overrides " + name + ' ' + example);
    return std::pair(command, options);
  };
  const auto [start, starting] =
      add("add", "Put someone on call, and print the override's id",
          "primary tom --replaces priya --from 'Sat 9 Jan 09:00' --for 2d", add_override);
  start->add_option("person", starting->person, "A name, its beginning, or nobody")->required();
  start->add_option("--from", starting->start, "The start (default: now)");
  CLI::Option* duration = start->add_option("--for", starting->duration, "The length, such as 8h");
  start->add_option("--until", starting->end, std::string("The end, such as ") + kTimeForms)
      ->excludes(duration);
  CLI::Option* replaces = start->add_option("--replaces", starting->replaces,
                                            "Take only this person's duties (default: all shifts)");
  start->add_flag("--beside", starting->adds, "Keep everyone else on call too")->excludes(replaces);
  add("list", "List a schedule's overrides that have not ended", "primary", list_overrides);
  const auto [end, ending] = add("end", "End or cancel an override", "primary ID", end_override);
  end->add_option("id", ending->id, "The override's id")->required();
}

}  // namespace node::cli
