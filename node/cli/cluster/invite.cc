// `muster invite`: prints a token that lets one new peer join.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <iostream>
#include <memory>
#include <set>
#include <string>
#include <thread>
#include "gossip/roster/invitation.h"
#include "gossip/roster/token.h"
#include "node/cli/cluster/commands.h"
#include "node/cli/cluster/operator_key.h"
#include "node/cli/cluster/operator_roster.h"
#include "node/cli/common/admin_client.h"
#include "node/core/display_text.h"
#include "node/os/clock.h"
#include "node/os/entropy.h"

namespace node::cli {
namespace {

using Json = nlohmann::json;

constexpr int kAttempts = 3;                  // Concurrent invitations can choose the same suffix.
constexpr std::size_t kIdCharsMin = 4;        // The shortest accepted prefix of a token id.
constexpr std::uint64_t kHoursMax = 24 * 30;  // A token is a credential, so it must expire.

struct InviteOptions {
  AdminOptions peer;
  std::string operator_key;
  std::string suffix;
  std::string withdraw;
  std::uint64_t hours = 24;
  bool json = false;
};

// Fetches the roster. Fails unless `key` is an operator key of the cluster and its file lists all
// of the peer's operators. A token names the operators from that file, never from the peer, because
// the joiner trusts them.
crdt::Result<Json> roster_for(const OperatorKey& key, AdminClient& client) {
  auto roster = fetch_roster(key, client);
  if (!roster) return roster;
  const Json& operators = roster->at("operators");
  const std::string cluster = roster->at("cluster").get<std::string>();
  if (operators.empty()) {
    return crdt::Error("the cluster " + cluster +
                       " has no operator, so peers cannot join it; add the new peer to peers.list "
                       "on every peer (muster init prints the entry)");
  }
  const std::string own = gossip::to_hex(verify_key_of(key.seed));
  if (std::find(operators.begin(), operators.end(), own) == operators.end()) {
    return crdt::Error("this key is not an operator key of the cluster " + cluster +
                       ", or it was replaced");
  }
  for (const Json& hex : operators) {
    const auto named = gossip::verify_key_from_hex(hex.get<std::string>());
    if (named && key.operators.contains(*named)) continue;
    return crdt::Error("the peer trusts an operator key that your key file does not list, " +
                       hex.get<std::string>().substr(0, 16) +
                       "; its membership file was changed, or this is the wrong peer. After "
                       "concurrent rotations, run muster keys rotate operator again");
  }
  return roster;
}

// Creates a token without the pre-shared key and the sponsors, which the peer supplies.
crdt::Result<gossip::Token> draw_token(const InviteOptions& options, const OperatorKey& key,
                                       const Json& roster) {
  const std::string suffix =
      options.suffix.empty() ? roster.at("free_letter").get<std::string>() : options.suffix;
  crdt::Rng rng(seed_from_system());
  gossip::Token token;
  token.cluster = roster.at("cluster").get<std::string>();
  token.seed = gossip::draw_signing_seed(rng);
  token.operators = gossip::hash_of(trusted_roster(key, roster).keys().first());
  gossip::TokenId id;
  rng.fill(id);
  token.permit = make_permit(token.cluster, key.seed, id,
                             read_clock().wall + std::chrono::hours(options.hours), suffix[0],
                             verify_key_of(token.seed));
  return token;
}

crdt::Result<void> complete(gossip::Token& token, const Json& given) {
  const auto key = gossip::private_key_from_hex(given.at("key").get<std::string>());
  if (!key) return key.error();
  token.pre_shared_key.bytes = key->bytes;
  for (const Json& sponsor : given.at("sponsors")) {
    const auto identity = gossip::public_key_from_hex(sponsor.at("key").get<std::string>());
    if (!identity) return identity.error();
    token.sponsors.push_back({sponsor.at("address").get<std::string>(), *identity});
  }
  return {};
}

crdt::Result<gossip::Token> make_token(const InviteOptions& options, const OperatorKey& key,
                                       AdminClient& client) {
  crdt::Error refusal("concurrent invitations took the free letters; try again");
  for (int attempt = 0; attempt < kAttempts; ++attempt) {
    const auto roster = roster_for(key, client);
    if (!roster) return roster.error();
    auto token = draw_token(options, key, *roster);
    if (!token) return token.error();
    const Json body{{"permit", crdt::to_hex(encode(token->permit))}};
    const auto answer = client.call("POST", "/peers/invite", body);
    if (!answer) return answer.error();
    if (answer->status == 200) {
      const auto completed = complete(*token, Json::parse(answer->body));
      if (!completed) return completed.error();
      return token;
    }
    refusal = refusal_in(*answer);
    // Another invitation took the suffix after the roster was fetched.
    const bool again = answer->status == 409 && options.suffix.empty();
    if (!again) break;
  }
  return refusal;
}

// Returns the id of a token, given the whole token or a prefix of an id in the roster.
crdt::Result<gossip::TokenId> id_of(const std::string& text, const Json& roster) {
  if (const auto token = gossip::token_from_text(text)) return token->permit.id;
  std::string found;
  for (const Json& invitation : roster.at("invitations")) {
    const std::string id = invitation.at("token").get<std::string>();
    if (text.size() < kIdCharsMin || !id.starts_with(text)) continue;
    if (!found.empty())
      return crdt::Error("several tokens begin with " + text + "; give more of the id");
    found = id;
  }
  gossip::TokenId id;
  const crdt::Bytes bytes = crdt::from_hex(found);
  if (bytes.size() != id.size()) {
    return crdt::Error(
        "no unused token has this id; give the whole token, or an id from muster peers list");
  }
  std::copy(bytes.begin(), bytes.end(), id.begin());
  return id;
}

crdt::Result<void> withdraw(const InviteOptions& options, const OperatorKey& key,
                            AdminClient& client) {
  const auto roster = roster_for(key, client);
  if (!roster) return roster.error();
  const auto id = id_of(options.withdraw, *roster);
  if (!id) return id.error();
  const std::string cluster = roster->at("cluster").get<std::string>();
  const auto record = to_record(cluster, gossip::withdraw(cluster, key.seed, *id));
  const auto taken =
      client.ask("POST", "/peers/withdraw", {{"withdrawal", crdt::to_hex(record.value)}});
  if (!taken) return taken.error();
  for (const Json& name : taken->at("used_by")) {
    return crdt::Error(name.get<std::string>() +
                       " has already joined with this token; use muster peers remove");
  }
  if (options.json) {
    std::cout << Json{{"withdrawn", crdt::to_hex(gossip::view_of(*id))}}.dump(2) << "\n";
  } else {
    std::cout << "Withdrew the token " << gossip::short_id(*id) << ".\n";
  }
  return {};
}

// A script may invite right after `muster serve &`, before the peer listens.
crdt::Result<AdminClient> open_starting_peer(const AdminOptions& options) {
  constexpr std::chrono::seconds kStartWithin{3};
  const crdt::Instant deadline = read_clock().steady + kStartWithin;
  while (true) {
    auto client = AdminClient::open(options);
    const bool waits = options.addresses.empty() && read_clock().steady < deadline;
    if (!waits || (client && client->call("GET", "/healthz"))) return client;
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
  }
}

int invite(const InviteOptions& options) {
  const auto key = read_operator_key(options.operator_key);
  if (!key) return failed(key.error(), kUnusable);
  auto client = open_starting_peer(options.peer);
  if (!client) return failed(client.error(), kUnusable);
  if (!options.withdraw.empty()) {
    const auto withdrawn = withdraw(options, *key, *client);
    return withdrawn ? kDone : failed(withdrawn.error());
  }
  const auto token = make_token(options, *key, *client);
  if (!token) return failed(token.error());
  if (options.json) {
    const Json made{{"token", gossip::exposed_text(*token)},
                    {"id", crdt::to_hex(gossip::view_of(token->permit.id))},
                    {"cluster", token->cluster},
                    {"letter", std::string(1, token->permit.suffix)},
                    {"expires_in_s", options.hours * 3'600}};
    std::cout << made.dump(2) << "\n";
    return kDone;
  }
  std::cout << gossip::exposed_text(*token) << "\n";
  std::cerr << "This token lets one peer join " << token->cluster << " within "
            << plural(options.hours, "hour") << ", with the task-number suffix "
            << token->permit.suffix << ".\n"
            << "Keep it secret. On the new machine, run sudo muster join and paste it.\n"
            << "To withdraw it: muster invite --withdraw " << gossip::short_id(token->permit.id)
            << "\n";
  return kDone;
}

}  // namespace

void add_invite(CLI::App& app, Action& action) {
  auto options = std::make_shared<InviteOptions>();
  CLI::App* command = app.add_subcommand("invite", "Print a token that lets one new peer join");
  add_admin_options(*command, options->peer);
  add_operator_option(*command, options->operator_key);
  command
      ->add_option("--letter,--suffix", options->suffix,
                   "Task-number suffix of the new peer (default: an unused letter)")
      ->check([](const std::string& suffix) {
        const bool one = suffix.size() == 1 && suffix[0] >= 'a' && suffix[0] <= 'z';
        return one ? std::string() : "expected one letter, a to z";
      });
  command->add_option("--withdraw", options->withdraw,
                      "Withdraw this token, given in full or by its id");
  command->add_option("--hours", options->hours, "Hours until the token expires (default: 24)")
      ->check(CLI::Range(std::uint64_t{1}, kHoursMax));
  command->add_flag("--json", options->json, "Print the token and its details as JSON");
  command->footer(
      "Each token reserves a different suffix. muster peers list shows the unused tokens.\n"
      "The peer must be running.\n\n"
      "Example:\n  sudo muster invite");
  command->callback([options, &action] {
    require_peer(options->peer);
    action = [options] { return invite(*options); };
  });
}

}  // namespace node::cli
