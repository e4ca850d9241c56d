// `muster ir resolve`: resolves one incident, or those that have been idle for a long time.
#include <algorithm>
#include <iostream>
#include <thread>
#include <vector>
#include "crdt/base/duration.h"
#include "node/cli/common/peer_action.h"
#include "node/cli/common/progress.h"
#include "node/cli/data/commands.h"
#include "node/cli/data/ir_text.h"
#include "node/findings/fields.h"
#include "node/os/clock.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/form.h"

namespace node::cli {
namespace {

// A resolution edits the board and the summary, and Slack allows about 50 edits a minute.
constexpr unsigned kResolvedChannelsPerMinute = 20;

struct ResolveOptions {
  AdminOptions admin;
  std::string incident;
  std::vector<std::string> update;
  std::chrono::milliseconds age{};
  unsigned per_minute = kResolvedChannelsPerMinute;
  bool yes = false;
  bool dry_run = false;
  bool json = false;
};

bool is_time_after(const nlohmann::json& object, std::string_view key, crdt::WallTime time) {
  const auto given = slack::parse_rfc3339(slack::string_at(object, key));
  return given && *given > time;
}

bool will_page(const nlohmann::json& page) {
  const std::string state = slack::string_at(page, "state");
  return state == "escalating" || state == "held" ||
         is_time_after(slack::child(page, "answer"), "until", read_clock().wall);
}

class OldIncidents {
 public:
  OldIncidents(const ResolveOptions& options, AdminClient& client)
      : options_(options),
        client_(client),
        cutoff_(std::max<crdt::WallTime>(read_clock().wall - options.age, {})) {}

  // After a failure, print() has what was done until then.
  crdt::Result<void> resolve_all() {
    const auto ids = find();
    if (!ids) return ids.error();
    if (!options_.json) std::cerr << "Old incidents: " << ids->size() << "\n";
    Progress progress(options_.dry_run ? "checking" : "resolving");
    for (const std::string& id : *ids) {
      const auto reason = resolve(id);
      if (!reason) return crdt::Error(id + ": " + reason.error().message);
      if (reason->empty()) {
        resolved_.push_back(id);
      } else {
        skipped_.push_back({{"id", id}, {"reason", *reason}});
      }
      progress.show(resolved_.size() + skipped_.size(), ids->size(), 0);
    }
    if (!is_partial_) return {};
    return crdt::Error("the peer is still building its index, so some incidents may be missing");
  }

  void print() const {
    if (options_.json) {
      std::cout << slack::json_text(nlohmann::json{{"dry_run", options_.dry_run},
                                                   {"resolved", resolved_},
                                                   {"skipped", skipped_}})
                << "\n";
      return;
    }
    for (const nlohmann::json& one : skipped_) {
      std::cout << "Skipped " << fields::text_at(one, "id") << ": "
                << fields::text_at(one, "reason") << "\n";
    }
    if (options_.dry_run) {
      for (const std::string& id : resolved_) std::cout << "Would resolve " << id << "\n";
    }
    std::cout << (options_.dry_run ? "Dry run: would resolve " : "Resolved ") << resolved_.size()
              << ", skipped " << skipped_.size() << ".\n";
  }

 private:
  crdt::Result<std::vector<std::string>> find() {
    const std::string until = slack::timestamp_text(cutoff_ + std::chrono::seconds(1));
    const std::string first =
        "/api/v1/incidents?state=open&limit=200&" + slack::form_encode("until", until) + "&after=";
    std::vector<std::string> ids;
    std::string after;
    do {
      const auto page = client_.ask("GET", first + after);
      if (!page) return page.error();
      for (const nlohmann::json& one : slack::child(*page, "incidents")) {
        if (!is_time_after(one, "updated_at", cutoff_)) ids.push_back(slack::string_at(one, "id"));
      }
      is_partial_ = is_partial_ || slack::true_at(*page, "partial");
      after = slack::string_at(*page, "next");
    } while (!after.empty());
    return ids;
  }

  // Returns why the incident stays as it is, or "". The list may be days old by now.
  crdt::Result<std::string> resolve(const std::string& id) {
    std::this_thread::sleep_for(next_turn_ - read_clock().steady);
    const std::string path = "/api/v1/incidents/" + id;
    const auto answer = client_.call("GET", path);
    if (!answer) return answer.error();
    if (answer->status == 404) return std::string("it no longer exists");
    const auto incident = body_in(*answer, client_.address());
    if (!incident) return incident.error();
    auto reason = why_kept(id, *incident);
    if (!reason || !reason->empty() || options_.dry_run) return reason;

    // The present time would add the idle months to every report's time to resolve.
    const auto written = client_.call(
        "PATCH", path,
        {{"phase", "resolved"},
         {"resolved_at", slack::string_at(*incident, "updated_at")},
         {"versions", {{"phase", slack::child(slack::child(*incident, "versions"), "phase")}}}});
    if (!written) return written.error();
    if (written->status == 409 || written->status == 422) return refusal_in(*written).message;
    if (written->status != 200) return refusal_in(*written);
    if (options_.per_minute > 0 && slack::child(*incident, "channel").is_object()) {
      const std::chrono::milliseconds minute = std::chrono::minutes(1);
      next_turn_ = read_clock().steady + minute / options_.per_minute;
    }
    return std::string();
  }

  crdt::Result<std::string> why_kept(const std::string& id, const nlohmann::json& incident) {
    if (slack::string_at(incident, "id") != id || slack::string_at(incident, "state") != "open" ||
        is_time_after(incident, "updated_at", cutoff_)) {
      return std::string("it has changed meanwhile");
    }
    // The incident's count lags a little, and the list lacks the alerts that the caller cannot see.
    const auto alerts = client_.ask("GET", "/api/v1/alerts?" + slack::form_encode("incident", id));
    if (!alerts) return alerts.error();
    if (fields::count_at(incident, "firing_alerts") > 0 || !slack::child(*alerts, "alerts").empty())
      return std::string("its alerts still fire");
    const nlohmann::json& pages = slack::child(incident, "pages");
    return std::string(
        std::any_of(pages.begin(), pages.end(), will_page) ? "someone is being paged for it" : "");
  }

  const ResolveOptions& options_;
  AdminClient& client_;
  crdt::WallTime cutoff_;
  crdt::Instant next_turn_ = read_clock().steady;
  bool is_partial_ = false;
  std::vector<std::string> resolved_;
  nlohmann::json skipped_ = nlohmann::json::array();
};

int resolve_one_incident(const ResolveOptions& options, AdminClient& client) {
  std::string text = options.update.empty() ? "resolve" : "resolve:";
  for (const std::string& word : options.update) text.append(" ").append(word);
  nlohmann::json body{{"text", text}};
  if (options.yes) body["confirm"] = true;
  const auto result =
      client.ask("POST", "/api/v1/incidents/" + options.incident + "/commands", body);
  if (!result) return failed(result.error(), client.failure());
  std::cout << (options.json ? slack::json_text(*result) + '\n'
                             : terminal_lines(slack::string_at(*result, "reply")));
  return kDone;
}

int resolve_incidents(const ResolveOptions& options, AdminClient& client) {
  if (!options.incident.empty()) return resolve_one_incident(options, client);
  OldIncidents incidents(options, client);
  const auto result = incidents.resolve_all();
  incidents.print();
  if (result) return kDone;
  return failed(crdt::Error(result.error().message + "; run the command again to continue"));
}

}  // namespace

void add_ir_resolve(CLI::App& ir, Action& action) {
  const auto options = std::make_shared<ResolveOptions>();
  CLI::App& command = *ir.add_subcommand("resolve", "Resolve an incident, or old ones in bulk");
  const auto read_age = [options](const std::string& text) {
    const auto age = crdt::parse_duration(text);
    if (!age) throw CLI::ValidationError("--older-than", "expected an age such as 12h or 30d");
    options->age = *age;
  };
  CLI::Option* one = command.add_option("incident", options->incident, "The incident's id")
                         ->check(objection_to_incident_id);
  command.add_option("update", options->update, "A closing status update");
  command.add_flag("--yes", options->yes, "Also close its alerts that nobody has answered")
      ->needs(one);
  CLI::Option* old =
      command
          .add_option_function<std::string>("--older-than", read_age,
                                            "All without a change for this long, such as 30d")
          ->excludes(one);
  command.add_flag("--dry-run", options->dry_run, "List them, and change nothing")->needs(old);
  command
      .add_option("--per-minute", options->per_minute,
                  "The limit for those with a Slack channel, or 0 for none (default " +
                      std::to_string(kResolvedChannelsPerMinute) + ")")
      ->needs(old);
  add_admin_options(command, options->admin);
  command.callback([options, &action, one, old] {
    if (one->empty() && old->empty()) throw CLI::RequiredError("An incident's id or --older-than");
    require_peer(options->admin);
    action = [options] {
      return run_with_peer(*options, resolve_incidents, AdminClient::kAnswerWithin);
    };
  });
  command.add_flag("--json", options->json, "Print JSON");
  command.footer(
      "--older-than skips incidents whose alerts still fire, or for which someone is being paged.\n"
      "You can interrupt it and run it again.\n\n"
      "Examples:\n  muster ir resolve T012AB/C034CD 'The rollback has fixed it'\n"
      "  muster ir resolve --older-than 30d --dry-run");
}

}  // namespace node::cli
