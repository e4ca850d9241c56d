#include "node/demo/demo.h"

#include <unistd.h>

#include <CLI/CLI.hpp>
#include <filesystem>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <sstream>

#include "node/cli/common/descriptor_limit.h"
#include "node/cli/program/launcher.h"
#include "node/core/display_text.h"
#include "node/demo/browser/page.h"
#include "node/demo/harness/local_cluster.h"
#include "node/demo/harness/loopback_port.h"
#include "node/demo/harness/membership.h"
#include "node/demo/interpreter/session.h"
#include "node/demo/language/people.h"
#include "node/demo/language/scenario.h"
#include "node/demo/prompt/line_input.h"
#include "node/demo/prompt/process_backend.h"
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
  std::cout << (cluster.size() == kDemoPeers ? "Three peers" : plural(cluster.size(), "peer"))
            << ", each a process with its own store. Their files are in "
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

// The folder of the file that is standard input, or "".
std::string script_folder() {
  std::error_code ignored;
  const auto file = std::filesystem::canonical("/proc/self/fd/0", ignored);
  return std::filesystem::is_regular_file(file, ignored) ? file.parent_path().string() : "";
}

crdt::Result<nlohmann::json> read_own_settings(const std::string& path) {
  if (path.empty()) return nlohmann::json::object();
  const auto file = read_text_file(path);
  if (!file) return file.error();
  const auto settings = slack::parse_json(without_padding(file->text));
  if (!settings || !settings->is_object()) return crdt::Error(path + ": expected a JSON object");
  return *settings;
}

// Points the peers at the fake Slack's OAuth and at the phone, and adds the user's own settings.
crdt::Result<void> configure_peers(LocalCluster& cluster, const DemoPhone& phone,
                                   const nlohmann::json& own) {
  const std::string public_url = "http://" + loopback_address(cluster[1].slack_port());
  auto settings = write_oauth_settings(cluster.folder(), public_url);
  if (!settings) return settings.error();
  (*settings)["paging"] = {{"public_url", public_url},
                           {"ntfy", fake_provider_form("ntfy", phone.url(), phone.mail_url())}};
  (*settings)["drain_ms"] = 0;
  settings->merge_patch(own);
  return cluster.options().membership == LocalCluster::kListed ? enable_oauth(cluster, *settings)
                                                               : cluster.merge_settings(*settings);
}

// Starts the cluster that the input asks for, and performs the input's lines on it.
class DemoRun {
 public:
  explicit DemoRun(const DemoOptions& options) : options_(options) {}

  int run() {
    raise_descriptor_limit();  // The relay has several for each pair of peers.
    look_ahead();
    if (input_.error()) return failed(*input_.error(), kUnusable);
    for (;;) {
      const int code = run_cluster();
      if (!held_line_ || code != kDone) return code;
    }
  }

 private:
  // Saves a restart if the script has arrived already.
  void look_ahead() {
    std::istringstream lines(input_.peek());
    for (std::string text; !declared_ && std::getline(lines, text);) {
      std::string_view rest = text;
      take_try(rest);
      const auto line = parse_demo_line(rest, {});
      if (line && changes_roster(*line)) declared_ = kDemoPeers;
      if (line && is_line<PeersLine>(*line)) declared_ = std::get<PeersLine>(*line).count;
    }
  }

  int run_cluster() {
    const auto server = find_server();
    if (!server) return failed(server.error(), kUnusable);
    const auto slack = DemoSlack::open({kDemoTeam});
    if (!slack) return failed(slack.error(), kUnusable);
    // The stores of an earlier run in the same folder still know that run's channels.
    (*slack)->with([](DemoSlack::Workspace& workspace) {
      workspace.setup().first_new_channel =
          static_cast<std::uint64_t>(read_clock().wall.time_since_epoch() /
                                     std::chrono::seconds(1)) *
          100;
    });
    // Only listed peers can resume from a folder, because their ports change.
    const bool has_roster = declared_ && options_.dir.empty();
    auto cluster = LocalCluster::create(
        {.folder = options_.dir,
         .binary = *server,
         .peers = declared_.value_or(kDemoPeers),
         .membership = has_roster ? LocalCluster::kInvited : LocalCluster::kListed,
         .numbers_names = true,
         .relayed = true,
         .serves_status_page = true,
         .slack_api_url = (*slack)->url(),
         .bot_token = kDemoToken,
         .timeouts = {.start = ProcessBackend::kCommandWithin}});
    if (!cluster) return failed(cluster.error(), kUnusable);
    if (options_.keep) cluster->keep_folder();
    const auto phone = DemoPhone::open();
    if (!phone) return failed(phone.error(), kUnusable);
    const auto own = read_own_settings(options_.settings);
    if (!own) return failed(own.error(), kUnusable);
    if (auto done = configure_peers(*cluster, **phone, *own); !done)
      return failed(done.error(), kUnusable);
    ProcessBackend backend(*cluster, **slack, **phone, *own,
                           std::bind_front(&LineInput::pause, &input_));
    DemoSession session(backend, cluster->size(), settings_reader_in(script_folder()),
                        {std::cout, ::isatty(STDOUT_FILENO) == 1, is_script_});
    const auto started = backend.start_all();
    const auto ready = started ? session.set_up(read_clock().wall) : started;
    if (input_.interrupted()) return kInterrupted;
    if (!started) {
      cluster->keep_folder();
      return failed(
          crdt::Error(started.error().message + "; the logs are in " + cluster->folder().string()));
    }
    if (!ready) std::cerr << "The samples are not set up: " << ready.error().message << "\n";
    introduce(*cluster, *server);
    const int code = play({*cluster, **slack, backend, session, **phone});
    backend.stop_all();
    std::cout << "All peers have stopped." << std::endl;
    return code;
  }

  // The page, which has room for the three default peers, is served during all waits.
  int play(const DemoWorld& world) {
    std::optional<DemoPage> page;
    if (!declared_) {
      const auto url = page.emplace(world).listen();
      if (!url) return failed(url.error(), kUnusable);
      std::cout << "Open the demo in a browser: " << *url << std::endl;
    }
    input_.while_waiting([&] {
      if (page) page->serve();
      world.backend.run_routine();
    });
    if (!is_script_) {
      std::cout << "Try 1> /ir add disk full on db-3 @ann !red   then   2> /ir list   or help.\n"
                   "For personas, try 1> /persona   then   2> status :palm_tree:\n";
    }
    const int code = read_lines(world.session);
    bool serving = options_.serve && code == kDone && !world.session.chat().quit() && !held_line_;
    while (serving) serving = input_.pause(std::chrono::minutes(1));
    input_.while_waiting(nullptr);
    return code;
  }

  // A script stops at the first line that fails. The prompt reports it and continues.
  int read_lines(DemoSession& session) {
    for (; !session.chat().quit(); ++number_) {
      auto text = held_line_ ? std::exchange(held_line_, {}) : input_.next(session.chat().prompt());
      if (!text && !is_script_) std::cout << "\n";
      if (!text) break;
      if (hold_for_other_cluster(*text, session.controls().situation())) return kDone;
      if (text->ends_with('\r')) text->pop_back();
      if (is_script_) std::cout << *text << std::endl;
      const auto done = session.perform(*text);
      if (done || input_.interrupted()) continue;
      if (is_script_) {
        std::cerr << failure_at(number_, *text, done.error()).message << "\n";
        return kFailed;
      }
      std::cout << "   " << done.error().message << "\n";
    }
    if (input_.error()) return failed(*input_.error(), kUnusable);
    return is_script_ && input_.interrupted() ? kInterrupted : kDone;
  }

  bool hold_for_other_cluster(const std::string& text, const Situation& situation) {
    if (declared_) return false;
    const auto line = parse_demo_line(text, situation);
    if (!line || !is_line<PeersLine>(*line) || !situation.after(*line)) return false;
    declared_ = std::get<PeersLine>(*line).count;
    held_line_ = text;
    return true;
  }

  const DemoOptions& options_;
  LineInput input_;  // Must be constructed before any thread starts.
  const bool is_script_ = ::isatty(STDIN_FILENO) != 1;
  std::optional<int> declared_;           // The number of peers, if the input manages them.
  std::optional<std::string> held_line_;  // A line `peers` that waits for its cluster.
  int number_ = 1;
};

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
      "simulation/examples/partition.txt\n\n"
      "After an installation, simulation/examples is in /usr/share/doc/muster, or in\n"
      "/opt/muster/share/doc/muster.\n\n" +
      std::string(demo_help()));
  command->callback([options, &action] { action = [options] { return DemoRun(*options).run(); }; });
}

}  // namespace node::cli
