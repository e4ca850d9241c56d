// `muster status`: prints a running peer's status as text or JSON.
#include <CLI/CLI.hpp>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include "node/cli/common/admin_client.h"
#include "node/cli/diagnose/commands.h"
#include "node/cli/diagnose/status_text.h"

namespace node::cli {
namespace {

struct StatusOptions {
  AdminOptions admin;
  bool json = false;
};

int status(const StatusOptions& options) {
  auto client = AdminClient::open(options.admin);
  if (!client) return failed(client.error(), kUnusable);
  const auto answer = client->call("GET", "/status");
  if (!answer) return failed(answer.error(), kFailed);
  if (answer->status != 200) return failed(refusal_in(*answer), kFailed);
  if (options.json) {
    std::cout << answer->body << "\n";
    return kDone;
  }
  const auto parsed = nlohmann::json::parse(answer->body, nullptr, false);
  if (!parsed.is_object()) {
    return failed(crdt::Error("the server at " + client->address() + " is not a Muster peer"),
                  kFailed);
  }
  std::cout << status_text(parsed);
  return kDone;
}

}  // namespace

void add_status(CLI::App& app, Action& action) {
  auto options = std::make_shared<StatusOptions>();
  CLI::App* command =
      app.add_subcommand("status", "Show a peer's readiness, links, replication lag and store");
  add_admin_options(*command, options->admin);
  command->add_flag("--json", options->json, "Print all fields as JSON");
  command->footer("Example:\n  sudo muster status");
  command->callback([options, &action] {
    require_peer(options->admin);
    action = [options] { return status(*options); };
  });
}

}  // namespace node::cli
