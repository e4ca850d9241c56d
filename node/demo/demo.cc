#include "node/demo/demo.h"

#include <unistd.h>

#include <CLI/CLI.hpp>
#include <filesystem>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>

#include "node/cli/program/launcher.h"
#include "node/demo/browser/page.h"
#include "node/demo/harness/local_cluster.h"
#include "node/demo/harness/loopback_port.h"
#include "node/demo/harness/membership.h"
#include "node/demo/prompt/line.h"
#include "node/demo/prompt/line_input.h"
#include "node/demo/prompt/people.h"
#include "node/demo/prompt/samples.h"
#include "node/demo/prompt/session.h"
#include "node/demo/prompt/slack.h"
#include "node/os/clock.h"
#include "node/os/text_file.h"
#include "slack/base/json/json_reader.h"

namespace node::cli {
namespace {

constexpr int kInterrupted = 130;  // The shell's exit code for SIGINT.

struct DemoOptions {
  std::string dir;
  std::string settings;
  bool keep = false;
  bool serve = false;
};

void introduce(const LocalCluster& cluster, const std::string& server) {
  std::cout << "Three peers, each a process with its own store. Their files are in "
            << cluster.folder().string()
            << (cluster.deletes_folder()
                    ? ", which is deleted when the demo ends unless you pass --keep"
                    : ", which is kept")
            << ".\n";
  for (int peer = 1; peer <= cluster.size(); ++peer) {
    std::cout << "  peer " << peer << "  process " << cluster[peer].pid()
              << "  slack http://127.0.0.1:" << cluster[peer].slack_port()
              << "  admin http://127.0.0.1:" << cluster[peer].admin_port()
              << "  status http://127.0.0.1:" << cluster[peer].status_port() << "\n";
  }
  std::cout << "To inspect a peer from another terminal: " << server << " status --data "
            << (cluster.folder() / "peer-1" / "store").string() << "\n"
            << std::flush;
}

// Runs the interactive prompt. A line that fails is reported, and the prompt continues.
int run_prompt(LineInput& input, DemoSession& session, const LocalCluster& cluster) {
  std::cout << "Try 1> /ir add disk full on db-3 @ann !red   then   2> /ir list   or help.\n"
               "For personas, try 1> /persona   then   2> status :palm_tree:\n";
  while (!session.chat().quit()) {
    const auto text = input.next(session.chat().prompt());
    if (!text) {
      std::cout << "\n";
      break;
    }
    const auto line = parse_demo_line(*text, cluster.size());
    const auto done = line ? session.perform(*line) : crdt::Result<void>(line.error());
    if (!done) std::cout << "   " << done.error().message << "\n";
  }
  return kDone;
}

// Runs a script from standard input, and stops at the first line that fails.
int run_script(LineInput& input, DemoSession& session, LocalCluster& cluster) {
  const auto pause = [&input](std::chrono::milliseconds time) { return input.pause(time); };
  for (int number = 1; !session.chat().quit(); ++number) {
    const auto text = input.next();
    if (!text) break;
    std::cout << *text << "\n" << std::flush;
    const auto line = parse_demo_line(*text, cluster.size());
    auto done = line ? crdt::Result<void>() : crdt::Result<void>(line.error());
    const bool idle = line && std::holds_alternative<BlankLine>(*line);
    const bool check = line && std::holds_alternative<ExpectLine>(*line);
    if (done && !idle && !check) done = cluster.settle(pause);
    if (done) done = session.perform(*line);
    if (done) continue;
    if (input.interrupted()) break;
    std::cout << std::flush;
    std::cerr << "line " << number << ": " << *text << "\n  failed: " << done.error().message
              << "\n";
    return kFailed;
  }
  return input.interrupted() ? kInterrupted : kDone;
}

// Runs the prompt or a script, and serves the page during all of its waits.
int play(const DemoOptions& options, LineInput& input, const DemoWorld& world) {
  DemoPage page(world);
  const auto url = page.listen();
  if (!url) return failed(url.error(), kUnusable);
  std::cout << "Open the demo in a browser: " << *url << std::endl;
  input.while_waiting([&page] { page.serve(); });
  DemoSession session(world.cluster, world.slack, world.personas, world.controls, std::cout,
                      ::isatty(STDOUT_FILENO) == 1,
                      [&input](std::chrono::milliseconds time) { return input.pause(time); });
  const int code = ::isatty(STDIN_FILENO) == 1 ? run_prompt(input, session, world.cluster)
                                               : run_script(input, session, world.cluster);
  bool serving = options.serve && code == kDone && !session.chat().quit();
  while (serving) serving = input.pause(std::chrono::minutes(1));
  input.while_waiting(nullptr);
  return code;
}

// Points the peers at the fake Slack's OAuth and at the phone, and adds the user's own settings.
crdt::Result<void> configure_peers(const DemoOptions& options, const LocalCluster& cluster,
                                   const DemoPhone& phone) {
  auto oauth =
      write_oauth_settings(cluster.folder(), "http://" + loopback_address(cluster[1].slack_port()));
  if (!oauth) return oauth.error();
  (*oauth)["paging"]["ntfy"]["url"] = phone.url();
  if (options.settings.empty()) return enable_oauth(cluster, *oauth);
  const auto file = read_text_file(options.settings);
  if (!file) return file.error();
  const auto settings = slack::parse_json(without_padding(file->text));
  if (!settings || !settings->is_object()) {
    return crdt::Error(options.settings + ": expected a JSON object");
  }
  oauth->merge_patch(*settings);
  return enable_oauth(cluster, *oauth);
}

int demo(const DemoOptions& options) {
  LineInput input;  // Must be constructed before any thread starts.
  const auto server = find_server();
  if (!server) return failed(server.error(), kUnusable);
  const auto slack = DemoSlack::open({kDemoTeam});
  if (!slack) return failed(slack.error(), kUnusable);
  // The stores of an earlier run in the same folder still know that run's channels.
  (*slack)->with([](DemoSlack::Workspace& workspace) {
    workspace.setup().first_new_channel =
        static_cast<std::uint64_t>(read_clock().wall.time_since_epoch() / std::chrono::seconds(1)) *
        100;
  });
  auto created = LocalCluster::create({.folder = options.dir,
                                       .binary = *server,
                                       .relayed = true,
                                       .serves_status_page = true,
                                       .slack_api_url = (*slack)->url(),
                                       .bot_token = kDemoToken});
  if (!created) return failed(created.error(), kUnusable);
  LocalCluster& cluster = *created;
  if (options.keep) cluster.keep_folder();
  const auto phone = DemoPhone::open();
  if (!phone) return failed(phone.error(), kUnusable);
  if (auto done = configure_peers(options, cluster, **phone); !done) {
    return failed(done.error(), kUnusable);
  }
  const auto pause = [&input](std::chrono::milliseconds time) { return input.pause(time); };
  DemoPersonas personas(cluster, **slack, pause);
  for (int peer = 1; peer <= cluster.size(); ++peer) {
    if (input.interrupted()) return kInterrupted;
    if (auto started = cluster[peer].start(); !started) {
      cluster.keep_folder();
      return failed(crdt::Error(started.error().message + "; its log is in " +
                                cluster[peer].folder().string()));
    }
  }
  if (auto ready = set_up_samples(cluster[1].admin(),
                                  "http://" + loopback_address(cluster[1].status_port()));
      !ready) {
    std::cerr << "The sample settings are not set up: " << ready.error().message << "\n";
  }
  if (auto ready = personas.set_up(); !ready) {
    if (input.interrupted()) return kInterrupted;
    std::cerr << "The sample personas are not set up: " << ready.error().message << "\n";
  }
  introduce(cluster, *server);
  DemoControls controls(cluster, **slack, personas);
  const int code = play(options, input, {cluster, **slack, personas, controls, **phone});
  cluster.stop_all();
  std::cout << "All peers have stopped." << std::endl;
  return code;
}

}  // namespace

void add_demo(CLI::App& app, Action& action) {
  auto options = std::make_shared<DemoOptions>();
  CLI::App* command = add_external(app, kDemoCommand);
  command->add_option("--dir", options->dir,
                      "Store the demo's data in this directory, and resume from it next time");
  command->add_option("--settings", options->settings,
                      "Merge this JSON file into each peer's configuration");
  command->add_flag("--keep", options->keep, "Keep the temporary directory when the demo ends");
  command->add_flag("--serve", options->serve,
                    "Keep serving the browser page after the input ends");
  command->footer(
      "Examples:\n  muster demo\n  muster demo --serve < /dev/null\n  muster demo < "
      "tests/cluster/first_demo.txt\n\n" +
      std::string(demo_help()));
  command->callback([options, &action] { action = [options] { return demo(*options); }; });
}

}  // namespace node::cli
