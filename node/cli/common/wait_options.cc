#include "node/cli/common/wait_options.h"

#include <CLI/CLI.hpp>
#include <iostream>
#include <nlohmann/json.hpp>

#include "gossip/protocol/config.h"
#include "node/cli/common/command.h"
#include "node/os/log.h"
#include "node/state/write_concern.h"
#include "slack/base/text/form.h"

namespace node::cli {
namespace {

void print_names(std::ostream& to, const char* words, const nlohmann::json& names) {
  std::string text;
  for (const auto& name : names) {
    text += (text.empty() ? " " : ", ") + escape_control(name.get<std::string>());
  }
  if (!text.empty()) to << words << text << "\n";
}

}  // namespace

void add_wait_options(CLI::App& command, WaitOptions& options) {
  command.add_option(
      "--wait", options.wait,
      "Wait until this many peers have stored the change: local (default), N or all");
  command.add_option("--timeout", options.timeout,
                     "The time limit for --wait, such as 500ms (default: 2s, at most 60s)");
}

const char* wait_help() {
  return R"(Exit code 3 means that the change was made, but fewer peers confirmed it in time
than --wait requires. The other peers receive it when they are reachable.
)";
}

crdt::Result<std::string> wait_query(const WaitOptions& options) {
  std::string query = slack::form_encode("wait", options.wait) + "&" +
                      slack::form_encode("timeout", options.timeout);
  // Validates as the peer will, before anything changes. Only the peer can check the number of
  // peers.
  const auto form = slack::Form::parse(query);
  if (!form) return form.error();
  if (const auto parsed = parse_write_concern(*form, gossip::Config::kPeersMax + 1); !parsed) {
    return crdt::Error("--" + parsed.error().message);
  }
  return "?" + query;
}

void print_wait(const nlohmann::json& wait, const WaitOptions& options, std::ostream& to) {
  if (!options.waits_for_others()) return;  // No other peer was asked to confirm.
  print_names(to, "durable on", wait.at("durable_on"));
  print_names(to, "not known to be durable on", wait.at("not_on"));
}

int wait_outcome(const nlohmann::json& wait, const WaitOptions& options) {
  if (wait.is_null() || wait.at("satisfied").get<bool>()) return kDone;
  std::cerr << "muster: the change was made, but fewer peers than --wait " << options.wait
            << " requires confirmed it (--timeout " << options.timeout
            << "); `muster status` shows which peers are unreachable\n";
  return kTooFew;
}

}  // namespace node::cli
