// `muster selftest`: starts a peer's self-test, and shows its steps as they finish.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <csignal>
#include <iostream>
#include <map>
#include <memory>
#include <set>
#include <sstream>
#include <thread>

#include "node/cli/cluster/prompt.h"
#include "node/cli/common/peer_action.h"
#include "node/cli/setup/commands.h"
#include "node/core/version.h"
#include "node/findings/fields.h"
#include "slack/base/text/ascii.h"

namespace node::cli {
namespace {

using fields::text_at;

constexpr const char* kSelftestTarget = "/api/v1/selftest";
constexpr std::chrono::milliseconds kSelftestPollEvery{300};
constexpr std::chrono::seconds kPeerReturnsWithin{30};  // It cleans up after a restart.

volatile std::sig_atomic_t selftest_interrupted = 0;

struct SelftestOptions {
  AdminOptions admin;
  std::string user;
  bool persona = false;
  bool json = false;
  bool stop = false;
};

// Prints each step once, in the order of the report, and each prompt once.
class StepPrinter {
 public:
  explicit StepPrinter(std::ostream& out) : out_(out) {}

  void show(const nlohmann::json& run) {
    for (const nlohmann::json& step : slack::child(run, "steps")) {
      if (text_at(step, "state") == "pending") break;
      if (shown_.insert(text_at(step, "name")).second) show_step(step);
    }
    const std::string prompt = text_at(run, "prompt");
    if (!prompt.empty() && prompts_.insert(prompt).second) out_ << "\n>>> " << prompt << "\n\n";
    // The prompt may have scrolled away by the time that the test waits for the person.
    const nlohmann::json& steps = slack::child(run, "steps");
    const bool waits =
        shown_.size() < steps.size() && text_at(steps[shown_.size()], "name") == "requests";
    if (waits && !prompt.empty() && prompts_.insert("again").second)
      out_ << "\n>>> Waiting up to two minutes. " << prompt << "\n\n";
    out_.flush();
  }

  // Failures with one remedy have one cause.
  void summarize(const nlohmann::json& run) {
    std::map<std::string, int> counts;
    std::vector<std::pair<std::string, fields::Names>> causes;
    for (const nlohmann::json& step : slack::child(run, "steps")) {
      ++counts[text_at(step, "state")];
      if (text_at(step, "state") != "failed") continue;
      const std::string remedy = text_at(step, "remedy");
      auto cause = std::ranges::find(causes, remedy, [](const auto& one) { return one.first; });
      if (cause == causes.end()) cause = causes.insert(cause, {remedy, {}});
      cause->second.push_back(text_at(step, "name"));
    }
    out_ << '\n'
         << (text_at(run, "state") == "stopped" ? "The test was stopped. " : "") << counts["passed"]
         << " passed, " << counts["skipped"] << " skipped, " << counts["failed"] << " failed.\n";
    for (const auto& [remedy, names] : causes)
      out_ << "\nFailed: " << fields::comma_list(names) << "\n  " << remedy << '\n';
  }

 private:
  void show_step(const nlohmann::json& step) {
    const std::string state = text_at(step, "state");
    const std::string reason = text_at(step, "reason");
    if (const std::string section = text_at(step, "section"); section != section_)
      out_ << (section_ = section) << '\n';
    const char* mark = state == "failed" ? "FAILED " : state == "passed" ? "passed " : "skipped";
    out_ << "  " << mark << "  " << text_at(step, "name") << (reason.empty() ? "" : ": ") << reason
         << '\n';
  }

  std::ostream& out_;
  std::set<std::string> shown_;
  std::set<std::string> prompts_;
  std::string section_;
};

// Returns who takes part, or an error if the person at the terminal declines.
crdt::Result<std::string> confirm_selftest(const std::string& user) {
  if (!can_prompt()) return user;
  const auto answer = prompt_line(
      user.empty() ? "To start, enter your handle or Slack member ID, or nothing to page nobody: "
                   : "Start? [Y/n] ");
  if (!answer) return answer.error();
  const std::string typed(slack::trim(*answer));
  if (user.empty()) return typed;
  if (!typed.empty() && !slack::to_lower(typed).starts_with('y'))
    return crdt::Error("the test was not started");
  return user;
}

// A second signal ends the process at once. The peer cleans up nevertheless.
void catch_first_interruption() {
  struct sigaction action{};
  action.sa_handler = [](int) { selftest_interrupted = 1; };
  action.sa_flags = static_cast<int>(SA_RESTART | SA_RESETHAND);
  for (const int number : {SIGINT, SIGTERM, SIGHUP}) ::sigaction(number, &action, nullptr);
}

// Returns the report of the run once it has ended.
crdt::Result<nlohmann::json> follow_selftest(AdminClient& client, nlohmann::json run,
                                             StepPrinter& printer) {
  const std::string id = text_at(run, "id");
  bool has_stopped = false;
  for (auto answered_at = std::chrono::steady_clock::now(); text_at(run, "state") == "running";) {
    std::this_thread::sleep_for(kSelftestPollEvery);
    const bool stops = selftest_interrupted != 0 && !has_stopped;
    const auto answer = client.ask(stops ? "DELETE" : "GET", kSelftestTarget);
    if (!answer && std::chrono::steady_clock::now() < answered_at + kPeerReturnsWithin) continue;
    if (!answer)
      return crdt::Error(answer.error().message + "; a peer will clean up within 15 minutes");
    answered_at = std::chrono::steady_clock::now();
    if (stops) std::cerr << "\nStopping and cleaning up.\n";
    has_stopped |= stops;
    run = slack::child(*answer, "run");
    if (text_at(run, "id") != id) return crdt::Error("another self-test has replaced this one");
    printer.show(run);
  }
  return run;
}

// If the run's own peer is down, another one cleans up after half a minute.
int stop_selftest(AdminClient& client) {
  const auto stopped = client.ask("DELETE", kSelftestTarget);
  if (!stopped) return failed(stopped.error(), client.failure());
  const bool was_running = text_at(slack::child(*stopped, "run"), "state") == "running";
  std::ostringstream discarded;
  StepPrinter printer(discarded);
  const auto run = follow_selftest(client, slack::child(*stopped, "run"), printer);
  if (!run) return failed(run.error());
  std::cout << (was_running ? "The self-test has stopped.\n" : "No self-test is running.\n");
  return kDone;
}

int run_selftest(const SelftestOptions& options, AdminClient& client) {
  if (options.stop) return stop_selftest(client);
  std::ostream& out = options.json ? std::cerr : std::cout;
  const auto before = client.ask("GET", kSelftestTarget);
  if (!before) return failed(before.error(), client.failure());
  out << "This is what the self-test does:\n";
  for (const std::string& line : fields::texts_at(*before, "plan")) out << "- " << line << '\n';
  out << "Ctrl-C stops it and cleans up.\n\n" << std::flush;
  const auto user = confirm_selftest(options.user);
  if (!user) return failed(user.error());
  nlohmann::json request{{"persona", options.persona}};
  if (!user->empty()) request["user"] = *user;
  catch_first_interruption();
  const auto started = client.ask("POST", kSelftestTarget, request);
  if (!started) return failed(started.error(), client.failure());
  StepPrinter printer(out);
  auto run = follow_selftest(client, slack::child(*started, "run"), printer);
  if (!run) return failed(run.error());
  printer.summarize(*run);
  if (options.json) {
    (*run)["version"] = kVersion;
    std::cout << run->dump(2) << '\n';
  }
  return text_at(*run, "state") == "passed" ? kDone : kFailed;
}

}  // namespace

void add_selftest(CLI::App& app, Action& action) {
  const auto options = std::make_shared<SelftestOptions>();
  CLI::App* command = app.add_subcommand(
      "selftest", "Try Slack, the public address and paging, as they are set up");
  command->add_option("--user", options->user,
                      "Who takes part and is paged: a handle, e-mail address or Slack member ID");
  command->add_flag("--persona", options->persona, "Also try that person's connected profile");
  command->add_flag("--stop", options->stop, "Stop a running self-test, and wait for its cleanup");
  add_peer_action(*command, options, action, run_selftest);
  command->add_flag("--json", options->json, "Print a report without secrets, for a bug report");
  command->footer("Example:\n  muster selftest --user U012AB3CD");
}

}  // namespace node::cli
