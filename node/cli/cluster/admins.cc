// `muster admins`: grants, lists and revokes cluster-wide access tokens (node/admin/grants.h).
#include <CLI/CLI.hpp>
#include <chrono>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>
#include "gossip/crypto/noise_keys.h"
#include "node/cli/cluster/commands.h"
#include "node/cli/common/admin_client.h"
#include "node/cli/common/status_table.h"
#include "node/cli/common/wait_options.h"
#include "node/core/admin_token.h"
#include "node/os/entropy.h"
#include "node/os/log.h"
#include "node/os/new_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/runtime/feature/caller.h"
#include "slack/runtime/feature/token_service.h"

namespace node::cli {
namespace {

using nlohmann::json;

struct AdminsOptions {
  AdminOptions admin;
  WaitOptions wait;
  std::string name;
  std::string role;
  std::string service;
  std::string continues;
  std::string file;
  bool routing_key = false;
  bool json = false;
};

// Posts a change and returns the response. Sets `code` to the exit code to use if it failed.
crdt::Result<HttpAnswer> send(const AdminsOptions& options, const char* target, const json& body,
                              int& code) {
  code = kUnusable;
  const auto query = wait_query(options.wait);
  if (!query) return query.error();
  auto client = AdminClient::open(options.admin, AdminClient::kWriteConcernTimeout);
  if (!client) return client.error();
  auto answer = client->call("POST", target + *query, body);
  code = client->failure();
  return answer;
}

int report_unknown_outcome(const AdminsOptions& options, const crdt::Error& error) {
  std::string what = error.message + "; run muster admins list to see whether " + options.name +
                     " was granted a token";
  what += options.file.empty() ? ", and revoke it if so" : "; the token is in " + options.file;
  return failed(crdt::Error(what), kFailed);
}

// A lost token can only be revoked. The token file is therefore written before the grant, and is
// removed only if the grant certainly failed.
int grant(const AdminsOptions& options) {
  const bool is_sender =
      options.routing_key || !options.service.empty() || !options.continues.empty();
  const std::string role = !options.role.empty() ? options.role : is_sender ? "alerts" : "reader";
  if (options.routing_key && role != "alerts") {
    return failed(crdt::Error("--routing-key needs --role alerts"), kUnusable);
  }
  crdt::Rng rng(seed_from_system());
  const std::string token =
      options.routing_key ? draw_routing_key(rng) : draw_token(rng, options.name);
  NewFile file;
  if (!options.file.empty()) {
    auto written = file.open(options.file);
    if (written) written = file.write(token + "\n");
    if (written) written = file.finish();
    if (!written) return failed(written.error(), kUnusable);
  }
  json body{{"name", options.name},
            {"role", role},
            {"hash", crdt::to_hex(gossip::view_of(hash_token(token)))}};
  if (!options.service.empty()) body["service"] = options.service;
  if (!options.continues.empty()) body["continues"] = options.continues;
  int code = kFailed;
  const auto sent = send(options, "/admins/grant", body, code);
  if (!sent && code == kFailed) return report_unknown_outcome(options, sent.error());
  auto answer = sent ? body_in(*sent, "the peer") : crdt::Result<json>(sent.error());
  if (!answer) {
    if (!options.file.empty()) file.unpublish();
    return failed(answer.error(), code);
  }
  if (options.json) {
    (*answer)[options.file.empty() ? "token" : "file"] =
        options.file.empty() ? token : options.file;
    std::cout << answer->dump() << "\n";
  } else {
    std::cout << (options.file.empty() ? token : options.file) << "\n";
    std::cerr << options.name << " has the role " << role
              << " on every peer that has received this grant. The token is not shown again.\n";
    print_wait(answer->at("wait"), options.wait, std::cerr);
  }
  if (answer->contains("warning"))
    std::cerr << "Warning: " << escape_control(answer->value("warning", "")) << ".\n";
  return wait_outcome(answer->at("wait"), options.wait);
}

// Returns nothing if the peer cannot tell.
std::optional<std::size_t> count_firing_alerts(const AdminsOptions& options) {
  auto client = AdminClient::open(options.admin);
  if (!client) return std::nullopt;
  const auto listed = client->ask("GET", "/api/v1/alerts");
  if (!listed || !slack::child(*listed, "next").is_null()) return std::nullopt;
  std::size_t count = 0;
  for (const json& alert : slack::child(*listed, "alerts")) {
    const std::string token = slack::string_at(alert, "token");
    if (slack::sender_of(token) == slack::sender_of(options.name)) ++count;
  }
  return count;
}

int revoke(const AdminsOptions& options) {
  int code = kFailed;
  const auto sent = send(options, "/admins/revoke", {{"name", options.name}}, code);
  if (!sent) return failed(sent.error(), code);
  auto answer = body_in(*sent, "the peer");
  if (!answer) return failed(answer.error(), code);
  const std::optional<std::size_t> firing = count_firing_alerts(options);
  if (options.json) {
    (*answer)["firing_alerts"] = firing ? json(*firing) : json();
    std::cout << answer->dump() << "\n";
    return wait_outcome(answer->at("wait"), options.wait);
  }
  const bool again = answer->value("was", "") == "revoked";
  std::cout << options.name << (again ? " was already revoked" : " is revoked permanently")
            << ". An unreachable peer accepts the token until it reconnects.\n";
  if (const std::size_t count = firing.value_or(0); count > 0) {
    std::cout << "  It has " << count << (count == 1 ? " firing alert" : " firing alerts")
              << ", which its monitor can resolve with a token named "
              << slack::replacement_name(options.name) << ".\n";
  }
  for (const json& name : answer->value("gave", json::array())) {
    std::cout << "  " << options.name << " granted a token to "
              << escape_control(name.get<std::string>())
              << ", which is still valid. Revoke it too unless you trust its holder.\n";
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
    const std::string service = row.contains("service") ? " for " + text("service") : "";
    rows.push_back({text("name"), text("role") + service, text("state"), text("granted_by")});
    any_void = any_void || text("state") == "void";
  }
  std::cout << (rows.size() > 1 ? draw_rows(rows)
                                : "No tokens have been granted. Each peer accepts the tokens in "
                                  "its data directory.\n");
  if (any_void) {
    std::cout << "A void token is invalid because its grantor had been revoked. To replace it, "
                 "grant a token under another name.\n";
  }
  return kDone;
}

CLI::App* add_one(CLI::App& admins, const char* name, const char* what,
                  const std::shared_ptr<AdminsOptions>& options, Action& action,
                  int (*run)(const AdminsOptions&)) {
  CLI::App* command = admins.add_subcommand(name, what);
  add_admin_options(*command, options->admin);
  command->add_flag("--json", options->json, "Print the result as JSON");
  command->callback([options, &action, run] {
    require_peer(options->admin);
    action = [options, run] { return run(*options); };
  });
  return command;
}

}  // namespace

void add_admins(CLI::App& app, Action& action) {
  CLI::App* admins =
      app.add_subcommand("admins", "Grant, list or revoke cluster-wide access tokens");
  admins->require_subcommand(1);
  admins->footer(
      "The files operator.token and reader.token in a peer's data directory work only on that\n"
      "peer. A granted token works on every peer until it is revoked, and changes are recorded\n"
      "under its name.\n\n"
      "Example:\n  muster admins grant alice --role operator");
  auto granting = std::make_shared<AdminsOptions>();
  CLI::App* command = add_one(*admins, "grant", "Create a token", granting, action, grant);
  command->add_option("name", granting->name, "A name that has not been used before")->required();
  std::vector<std::string> roles;
  for (const slack::Role role : slack::kGrantedRoles) roles.emplace_back(to_string(role));
  command
      ->add_option("--role", granting->role,
                   "One of reader (the default), responder, scribe, planner, alerts or operator")
      ->check(CLI::IsMember(roles));
  command->add_option("--service", granting->service,
                      "The service that owns the token's alerts. It implies --role alerts");
  command->add_option(
      "--continues", granting->continues,
      "Take over the firing alerts and the service of this token, or of key:SERVICE");
  command->add_flag("--routing-key", granting->routing_key,
                    "Create a key of 32 characters, for a monitor that sends PagerDuty events");
  command->add_option_function<std::string>(
      "--to", [granting](const std::string& file) { granting->file = file == "-" ? "" : file; },
      "The file to create for the token, or - for standard output (default)");
  add_wait_options(*command, granting->wait);
  command->footer(std::string(wait_help()) +
                  "\nExample:\n  muster admins grant prometheus --to prometheus.token --wait all");
  auto revoking = std::make_shared<AdminsOptions>();
  command = add_one(*admins, "revoke", "Revoke a token permanently", revoking, action, revoke);
  command->add_option("name", revoking->name, "Name of the token")->required();
  add_wait_options(*command, revoking->wait);
  command->footer(
      "An unreachable peer accepts the token until it reconnects. Use --wait all to see which\n"
      "peers have the revocation.\n\n" +
      std::string(wait_help()) + "\nExample:\n  muster admins revoke alice --wait all");
  auto listing = std::make_shared<AdminsOptions>();
  add_one(*admins, "list", "List the granted tokens", listing, action, list)
      ->footer("Example:\n  muster admins list");
}

}  // namespace node::cli
