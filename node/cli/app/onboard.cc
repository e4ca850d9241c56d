// `muster onboard`: loads users' pairs and pictures into the cluster. See docs/guides/personas.md.
#include <csignal>
#include <memory>
#include "crdt/base/duration.h"
#include "node/cli/app/commands.h"
#include "node/cli/app/forked.h"
#include "node/cli/app/onboarding.h"
#include "node/cli/app/team_option.h"
#include "slack/workspace/persona/input/emoji.h"

namespace node::cli {
namespace {

struct OnboardOptions {
  AdminOptions admin;
  std::string source;
  std::string team;
  bool dry_run = false;
  bool no_wait = false;
  int timeout_seconds = 120;
  bool json = false;
};

// Converting pictures can take minutes, so a wrong address, token or team is reported first.
int probe_onboarding(const AdminOptions& admin, const std::string& team) {
  return run_forked([&] {
    auto client = PersonaClient::open(admin, team);
    if (!client) return failed(client.error(), kUnusable);
    const auto resolved = client->resolve_team();
    return resolved ? kDone : failed(resolved.error(), client->failure());
  });
}

int onboard_at_peer(const OnboardOptions& options, slack::persona::UsersFile file,
                    LocalPictures local, OnboardReport& report) {
  const auto unconfirmed = [&](const crdt::Error& error, int code) {
    print_onboard_report(report, options.json);
    return failed(error, code);
  };
  auto client = PersonaClient::open(options.admin, report.team);
  if (!client) return unconfirmed(client.error(), kUnusable);
  Onboarding onboarding(*client, std::move(file), std::move(local), report);
  if (const auto valid = onboarding.check(); !valid) {
    return unconfirmed(valid.error(), client->failure());
  }
  if (!options.dry_run) {
    const std::chrono::seconds timeout(options.no_wait ? 0 : options.timeout_seconds);
    auto done = onboarding.apply();
    if (done) done = onboarding.await_pictures(timeout);
    if (!done) {
      failed(done.error());
      return failed(crdt::Error("onboarding may be incomplete; run the same command again"));
    }
  }
  print_onboard_report(report, options.json);
  return report.failures.empty() ? kDone : kFailed;
}

int run_onboard(const OnboardOptions& options) {
  std::signal(SIGXFSZ, SIG_IGN);
  auto folder = read_users_folder(options.source);
  if (!folder) return failed(folder.error(), kUnusable);
  slack::persona::UsersFile& file = folder->file;
  OnboardReport report{.team = options.team.empty() ? file.team : options.team,
                       .dry_run = options.dry_run,
                       .users = file.users.size()};
  if (!file.team.empty() && file.team != report.team) {
    return failed(crdt::Error("the file is for " + file.team + ", but --team is " + report.team),
                  kUnusable);
  }
  for (const auto& [user, entry] : file.users) report.pairs += entry.size();
  if (!options.dry_run) {
    if (const int code = probe_onboarding(options.admin, report.team); code != kDone) return code;
  }

  auto local = convert_local_pictures(*folder, /*keep=*/!options.dry_run);
  if (!local) return failed(local.error());
  report.local_pictures = local->pictures.size();
  report.failures = local->failures;
  if (report.failures.empty() && options.admin.names_peer()) {
    return onboard_at_peer(options, std::move(file), std::move(*local), report);
  }
  if (const auto custom = slack::persona::custom_emoji_in(file); !custom.empty()) {
    report.warnings.push_back(
        slack::persona::unchecked_emoji_text({custom.begin(), custom.end()}, "no peer was asked"));
  }
  print_onboard_report(report, options.json);
  return report.failures.empty() ? kDone : kUnusable;
}

}  // namespace

void add_onboard(CLI::App& app, Action& action) {
  auto options = std::make_shared<OnboardOptions>();
  CLI::App* command = app.add_subcommand("onboard", "Load users' personas from a file or folder");
  command
      ->add_option("source", options->source,
                   "Path of users.json or its folder, or - for standard input")
      ->required();
  add_team_option(*command, options->team);
  add_admin_options(*command, options->admin);
  command->add_flag("--dry-run", options->dry_run,
                    "Change nothing; without a peer, check only the files");
  command->add_flag("--no-wait", options->no_wait, "Do not wait for pictures given by URL");
  command
      ->add_option("--timeout", options->timeout_seconds,
                   "Stop waiting if no URL finishes for this long (default: 2m)")
      ->transform([](const std::string& text) {  // A number without a unit is in seconds.
        const auto duration = crdt::parse_whole<std::chrono::seconds>(text);
        return duration ? std::to_string(duration->count()) : text;
      })
      ->check(CLI::Range(1, 86'400).description(""))
      ->type_name("DURATION");
  command->add_flag("--json", options->json, "Print the result as JSON");
  command->footer(
      "users.json maps each user's status emoji to a name, a picture or both:\n"
      R"(  {"users": {"U012AB3CD": {":palm_tree:": {"name": "Away", "picture": "beach.png"}}}})"
      "\nA picture is a URL, or a file beside users.json or in a folder named after the user id.\n"
      "Listed pairs are replaced and others are kept. Invalid input changes nothing.\n"
      "\nExamples:\n  muster onboard users.json --dry-run\n"
      "  muster onboard users.json --team T012AB3CD");
  command->callback([options, &action] {
    if (!options->dry_run) require_peer(options->admin);
    action = [options] { return run_onboard(*options); };
  });
}

}  // namespace node::cli
