#include "node/cli/cluster/admins.h"

#include <CLI/CLI.hpp>
#include <chrono>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "gossip/crypto/noise_keys.h"
#include "node/cli/common/admin_client.h"
#include "node/cli/common/status_table.h"
#include "node/cli/common/wait_options.h"
#include "node/core/admin_token.h"
#include "node/os/entropy.h"
#include "node/os/log.h"
#include "node/os/new_file.h"

namespace node::cli {
namespace {

using nlohmann::json;

struct AdminsOptions {
  AdminOptions admin;
  WaitOptions wait;
  std::string name;
  std::string role = "reader";
  std::string file;
  bool json = false;
};

// The answer to a change, and the exit code where it is no good one.
crdt::Result<HttpAnswer> send(const AdminsOptions& options, const char* target, const json& body,
                              int& code) {
  code = kUnusable;
  const auto query = wait_query(options.wait);
  if (!query) return query.error();
  auto client = AdminClient::open(options.admin, AdminClient::kHeldWithin);
  if (!client) return client.error();
  auto answer = client->call("POST", target + *query, body);
  code = client->failure();
  return answer;
}

int unheard(const AdminsOptions& options, const crdt::Error& error) {
  std::string what = error.message + "; whether " + options.name +
                     " was granted a token, \"muster admins list\" says";
  what += options.file.empty() ? ": if so, revoke it" : "; the token is in " + options.file;
  return failed(crdt::Error(what), kFailed);
}

// A token that is lost is revoked; so it is written before it is granted, and stays unless it was
// refused.
int grant(const AdminsOptions& options) {
  crdt::Rng rng(seed_from_system());
  const std::string token = draw_token(rng, options.name);
  NewFile file;
  if (!options.file.empty()) {
    auto written = file.open(options.file);
    if (written) written = file.write(token + "\n");
    if (written) written = file.finish();
    if (!written) return failed(written.error(), kUnusable);
  }
  const json body{{"name", options.name},
                  {"role", options.role},
                  {"hash", crdt::to_hex(gossip::view_of(hash_token(token)))}};
  int code = kFailed;
  const auto sent = send(options, "/admins/grant", body, code);
  if (!sent && code == kFailed) return unheard(options, sent.error());
  auto answer = sent ? body_in(*sent, "the peer") : crdt::Result<json>(sent.error());
  if (!answer) {
    if (!options.file.empty()) file.take_back();
    return failed(answer.error(), code);
  }
  if (options.json) {
    (*answer)[options.file.empty() ? "token" : "file"] =
        options.file.empty() ? token : options.file;
    std::cout << answer->dump() << "\n";
  } else {
    std::cout << (options.file.empty() ? token : options.file) << "\n";
    std::cerr << options.name << " has the role " << options.role
              << " on every peer that has received this grant. The token is not shown again.\n";
    print_wait(answer->at("wait"), options.wait, std::cerr);
  }
  return wait_outcome(answer->at("wait"), options.wait);
}

int revoke(const AdminsOptions& options) {
  int code = kFailed;
  const auto sent = send(options, "/admins/revoke", {{"name", options.name}}, code);
  if (!sent) return failed(sent.error(), code);
  const auto answer = body_in(*sent, "the peer");
  if (!answer) return failed(answer.error(), code);
  if (options.json) {
    std::cout << answer->dump() << "\n";
    return wait_outcome(answer->at("wait"), options.wait);
  }
  const bool again = answer->value("was", "") == "revoked";
  std::cout << options.name << (again ? " was revoked before" : " is revoked, for ever")
            << "; a peer that is away takes the token until it hears of it\n";
  for (const json& name : answer->value("gave", json::array())) {
    std::cout << "  " << options.name << " had granted a token to "
              << escape_control(name.get<std::string>())
              << ", which still opens every peer: revoke it too, unless you know whose it is\n";
  }
  print_wait(answer->at("wait"), options.wait);
  return wait_outcome(answer->at("wait"), options.wait);
}

int list(const AdminsOptions& options) {
  auto client = AdminClient::open(options.admin);
  if (!client) return failed(client.error(), kUnusable);
  const auto answer = client->ask("GET", "/admins");
  if (!answer) return failed(answer.error(), kFailed);
  if (options.json) {
    std::cout << answer->dump() << "\n";
    return kDone;
  }
  std::vector<std::vector<std::string>> rows{{"name", "role", "state", "granted by"}};
  bool any_void = false;
  for (const json& row : answer->at("admins")) {
    const auto text = [&](const char* key) { return escape_control(row.value(key, "")); };
    rows.push_back({text("name"), text("role"), text("state"), text("granted_by")});
    any_void = any_void || text("state") == "void";
  }
  std::cout << (rows.size() > 1 ? draw_rows(rows)
                                : "nobody was granted anything; each peer takes the tokens in its "
                                  "data folder\n");
  if (any_void) {
    std::cout << "void: whoever granted it had been revoked, so it opens nothing; where it is "
                 "wanted, grant a token under another name\n";
  }
  return kDone;
}

CLI::App* add_one(CLI::App& admins, const char* name, const char* what,
                  const std::shared_ptr<AdminsOptions>& options, Action& action,
                  int (*run)(const AdminsOptions&)) {
  CLI::App* command = admins.add_subcommand(name, what);
  add_admin_options(*command, options->admin);
  command->add_flag("--json", options->json, "what the peer answers, as JSON");
  command->callback([options, &action, run] {
    require_peer(options->admin);
    action = [options, run] { return run(*options); };
  });
  return command;
}

}  // namespace

void add_admins(CLI::App& app, Action& action) {
  CLI::App* admins = app.add_subcommand("admins", "who may look at, or change, every peer");
  admins->require_subcommand(1);
  admins->footer(
      "Two tokens lie beside each peer's store and open that peer: operator.token and\n"
      "reader.token. What is granted here opens every peer, under a name that changes are signed\n"
      "with, until it is revoked.\n\n"
      "Example:\n  muster admins grant alice --role operator --config /var/lib/muster/config.json");
  auto granting = std::make_shared<AdminsOptions>();
  CLI::App* command =
      add_one(*admins, "grant", "make a token for somebody", granting, action, grant);
  command->add_option("name", granting->name, "who: a name that nobody had before")->required();
  command
      ->add_option("--role", granting->role, "reader (the default), responder, alerts or operator")
      ->check(CLI::IsMember({"reader", "responder", "alerts", "operator"}));
  command->add_option("--to", granting->file, "a new file for the token; default: it is printed");
  add_wait_options(*command, granting->wait);
  command->footer(
      std::string(wait_help()) +
      "\nExample:\n  muster admins grant prometheus --to prometheus.token --wait all \\\n"
      "    --config /var/lib/muster/config.json");
  auto revoking = std::make_shared<AdminsOptions>();
  command =
      add_one(*admins, "revoke", "shut somebody's token out, for ever", revoking, action, revoke);
  command->add_option("name", revoking->name, "who")->required();
  add_wait_options(*command, revoking->wait);
  command->footer(
      "A peer that cannot be reached takes the token until it hears of this: --wait all says who "
      "has\nheard.\n\n" +
      std::string(wait_help()) +
      "\nExample:\n  muster admins revoke alice --wait all --config /var/lib/muster/config.json");
  auto listing = std::make_shared<AdminsOptions>();
  add_one(*admins, "list", "who was granted what", listing, action, list)
      ->footer("Example:\n  muster admins list --config /var/lib/muster/config.json");
}

}  // namespace node::cli
