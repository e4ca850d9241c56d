// `muster away`: shows a person's duties and absences, and adds or ends an absence.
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
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"

namespace node::cli {
namespace {

struct AwayOptions {
  AdminOptions admin;
  std::string person;
  std::string first;
  std::string last;
  std::string ended;
  bool is_dry_run = false;
  bool asks_nobody = false;
  bool json = false;
};

std::string duties_table(const nlohmann::json& duties) {
  std::vector<std::vector<std::string>> rows{{"duty", "from", "until", "cover"}};
  for (const nlohmann::json& duty : duties) {
    const bool is_step = slack::string_at(duty, "kind") == "step";
    std::string cover = slack::true_at(duty, "away") ? "needed" : "";
    if (is_step && !cover.empty()) cover = "skipped while away";
    rows.push_back({fields::text_at(duty, "text"), is_step ? "" : time_at(duty, "start"),
                    is_step ? "" : time_at(duty, "end"), cover});
  }
  return duties.empty() ? "There are no duties in that time.\n" : draw_rows(rows);
}

std::string absence_span(const nlohmann::json& absence) {
  return "from " + time_at(absence, "start") + " until " + time_at(absence, "end");
}

std::string duties_and_absences(const nlohmann::json& listed) {
  std::string text;
  for (const nlohmann::json& one : slack::child(listed, "away")) {
    const std::string id = fields::text_at(one, "id");
    text +=
        "Away " + absence_span(one) + (id.empty() ? " (in their entry)\n" : " (id " + id + ")\n");
  }
  const nlohmann::json& left = slack::child(listed, "needs_cover");
  return (text.empty() ? "No absence is planned.\n" : text) + '\n' +
         duties_table(slack::child(listed, "duties")) +
         (left.empty() ? "" : "\nLeft to others while away:\n" + duties_table(left));
}

std::string added_absence(const AwayOptions& options, const nlohmann::json& added) {
  const nlohmann::json& duties = slack::child(added, "duties");
  std::string text = fields::text_at(added, "name") +
                     (options.is_dry_run ? " would be away " : " is away ") + absence_span(added) +
                     ". Dates are in " + fields::text_at(added, "zone") + ".\n\n" +
                     duties_table(duties);
  const bool needs_cover = std::ranges::any_of(
      duties, [](const nlohmann::json& one) { return !slack::child(one, "swap").is_null(); });
  if (needs_cover && !options.is_dry_run && !options.asks_nobody)
    text += "\nTheir colleagues are asked for cover.\n";
  return text;
}

// A day stays a date, which the peer reads in the person's zone.
crdt::Result<std::string> typed_day(const std::string& typed) {
  if (slack::parse_local_time(typed) || slack::parse_rfc3339(typed)) return typed;
  const auto shown = slack::parse_shown_time(typed);
  if (!shown)
    return crdt::Error(slack::quote_typed(typed) +
                       " is not a date such as 2027-08-16 or 'Mon 16 Aug'");
  if (shown->clock) return typed_instant(typed, slack::Tense::kFuture);
  const auto day = slack::instant_of(*shown, {machine_clock().now}, {}, slack::Tense::kFuture);
  if (!day) return day.error();
  return slack::timestamp_text(*day).substr(0, 10);
}

int run_away(const AwayOptions& options, AdminClient& client) {
  const std::string path = "/api/v1/people/" + path_part(options.person);
  const bool adds = !options.first.empty();
  const auto first = adds ? typed_day(options.first) : std::string();
  const auto last = options.last.empty() ? first : typed_day(options.last);
  if (!first || !last) return failed(first ? last.error() : first.error(), kUnusable);
  const auto result =
      adds
          ? client.ask("POST", path + (options.is_dry_run ? "/away?dry_run=true" : "/away"),
                       {{"start", *first}, {"end", *last}, {"ask_for_cover", !options.asks_nobody}})
      : options.ended.empty() ? client.ask("GET", path + "/duties")
                              : client.ask("DELETE", path + "/away/" + path_part(options.ended));
  if (!result) return failed(result.error(), client.failure());
  if (options.json) {
    std::cout << slack::json_text(*result) << '\n';
  } else if (!options.ended.empty()) {
    std::cout << "The absence has ended. Colleagues keep the shifts that they have taken.\n";
  } else {
    std::cout << (adds ? added_absence(options, *result) : duties_and_absences(*result));
  }
  return kDone;
}

}  // namespace

void add_away(CLI::App& app, Action& action) {
  const auto options = std::make_shared<AwayOptions>();
  CLI::App* command =
      app.add_subcommand("away", "Show a person's duties, or say when they are away");
  command->add_option("person", options->person, "A handle, a name or an e-mail address")
      ->required();
  CLI::Option* first =
      command->add_option("first", options->first, "The first day, in the person's time zone");
  command->add_option("last", options->last, "The last day, which is included");
  command->add_flag("--dry-run", options->is_dry_run, "Only show the duties in that time")
      ->needs(first);
  command->add_flag("--no-ask", options->asks_nobody, "Do not ask their colleagues for cover now")
      ->needs(first);
  command->add_option("--end", options->ended, "End the absence with this id")->excludes(first);
  add_peer_action(*command, options, action, run_away);
  command->add_flag("--json", options->json, "Print the result as JSON");
  command->footer("Examples:\n  muster away priya 2027-08-02 2027-08-16\n  muster away priya");
}

}  // namespace node::cli
