// `muster keys rotate cluster-secret`: replaces the secret that encrypts stored credentials.
#include <CLI/CLI.hpp>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>

#include "node/cli/keys/commands.h"
#include "node/cli/keys/rotation_options.h"
#include "node/os/log.h"
#include "slack/base/json/json_reader.h"

namespace node::cli {
namespace {

std::string recipients_text(const nlohmann::json& names) {
  std::string text;
  for (const nlohmann::json& name : names)
    text.append(text.empty() ? "" : ", ").append(escape_control(name.get<std::string>()));
  return text;
}

void print_secret_rotation(const nlohmann::json& answer, const WaitOptions& wait) {
  std::cout << "Rotated the cluster secret, and sealed it to "
            << recipients_text(answer.at("members")) << ".\n";
  print_wait(answer.at("wait"), wait);
  if (const nlohmann::json& away = answer.at("unreachable"); !away.empty()) {
    std::cout << "Unreachable: " << recipients_text(away)
              << ". Each gets the secret when it returns. Stored values are\n"
                 "encrypted again only once every member is back or removed.\n";
  }
  std::cout
      << "Leave the file cluster-secret as it is. A restore now also needs a member's "
         "identity.key\n"
         "and membership file. Send people's unused invitations again: they no longer sign in.\n"
         "A removed peer still knows the credentials that it stored. If it was stolen, replace\n"
         "them too; see docs/guides/cluster-secret.md.\n";
}

int rotate_cluster_secret(const RotationOptions& options) {
  const auto query = rotation_query(options);
  if (!query) return failed(query.error(), kUnusable);
  auto client = AdminClient::open(options.peer, AdminClient::kWriteConcernTimeout);
  if (!client) return failed(client.error(), kUnusable);
  const auto answer = client->ask("POST", "/keys/cluster-secret" + *query);
  if (!answer) return failed(answer.error(), client->failure());
  if (options.json) {
    std::cout << slack::json_text(*answer) << "\n";
  } else {
    print_secret_rotation(*answer, options.wait);
  }
  return wait_outcome(answer->at("wait"), options.wait);
}

}  // namespace

void add_rotate_cluster_secret(CLI::App& rotate, Action& action) {
  const auto options = std::make_shared<RotationOptions>();
  CLI::App* command = rotate.add_subcommand("cluster-secret",
                                            "Replace the secret that encrypts stored credentials");
  add_rotation_options(*command, *options);
  command->footer(
      "Every member gets the new secret, so remove a stolen peer first. No file changes. Whoever\n"
      "has a member's identity.key, or a bootstrap file with that key, can open the new "
      "secret.\n\n" +
      std::string(wait_help()) + "\nExample:\n  muster keys rotate cluster-secret --wait all");
  command->callback([options, &action] {
    require_peer(options->peer);
    action = [options] { return rotate_cluster_secret(*options); };
  });
}

}  // namespace node::cli
