// `muster keys rotate operator`: replaces both operator keys.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <iostream>
#include <memory>

#include "node/cli/app/forked.h"
#include "node/cli/app/spool.h"
#include "node/cli/bootstrap/cluster_keys.h"
#include "node/cli/cluster/operator_roster.h"
#include "node/cli/keys/commands.h"
#include "node/cli/keys/key_files.h"
#include "node/cli/keys/rotation_options.h"
#include "node/core/display_text.h"
#include "node/os/entropy.h"
#include "node/os/log.h"
#include "slack/base/json/json_reader.h"

namespace node::cli {
namespace {

struct RotateOperatorOptions {
  RotationOptions common;
  std::string operator_key;
  std::string recovery_key;
  std::string bootstrap_file;
};

struct RotationReply {
  int code = kDone;  // Any other exit code has been reported.
  nlohmann::json body{};
};

// Calls /keys/operator, and merges the response with that to GET /peers. A child process does so,
// because this one must keep its access to the key files.
RotationReply call_rotation_route(const RotationOptions& options, std::string_view method,
                                  const nlohmann::json& body = {}) {
  const auto query = rotation_query(options);
  if (!query) return {failed(query.error(), kUnusable)};
  auto spool = Spool::create();
  if (!spool) return {failed(spool.error())};
  const int code = run_forked([&]() -> int {
    auto client = AdminClient::open(options.peer, AdminClient::kWriteConcernTimeout);
    if (!client) return failed(client.error(), kUnusable);
    auto reply = client->ask(method, "/keys/operator" + *query, body);
    if (!reply) return failed(reply.error());
    const auto listing = client->ask("GET", "/peers");
    if (!listing) return failed(listing.error());
    reply->update(*listing);
    const auto written = spool->write(reply->dump());
    return written ? kDone : failed(written.error());
  });
  if (code != kDone) return {code};
  spool->rewind();
  const auto text = spool->read();
  if (!text) return {failed(text.error())};
  return {kDone, nlohmann::json::parse(*text)};
}

// Verifies every record, so that the peer cannot add to what is kept.
gossip::Roster verified_roster(const OperatorKey& key, const nlohmann::json& reply) {
  gossip::Roster roster = trusted_roster(key, reply);
  const auto insert_all = [&](const char* field, const auto& rebuild) {
    for (const nlohmann::json& hex : reply.at(field)) {
      if (const auto record = rebuild(crdt::from_hex(hex.get<std::string>())))
        roster.insert(*record);
    }
  };
  insert_all("entries", gossip::rotation_or_entry);
  insert_all("withdrawals", gossip::invitation_record);
  return roster;
}

crdt::Result<std::set<gossip::RecordHash>> kept_with_bootstrap_file(const gossip::Roster& roster,
                                                                    const std::string& path) {
  std::set<gossip::RecordHash> kept = roster.records_to_keep();
  if (path.empty()) return kept;
  const auto file = read_bootstrap_file(path);
  if (!file) return file.error();
  if (file->cluster != roster.cluster() || file->operators != roster.keys().first()) {
    return crdt::Error(path + " is the bootstrap file of another cluster");
  }
  for (const PeerKeys& peer : file->peers) {
    if (roster.removed(peer.entry.member.node_key)) continue;
    kept.insert(gossip::record_hash(to_record(file->cluster, peer.entry)));
  }
  return kept;
}

KeyPair draw_key_pair() {
  crdt::Rng rng(seed_from_system());
  const OperatorKeys seeds{gossip::draw_signing_seed(rng), gossip::draw_signing_seed(rng)};
  const std::set operators{verify_key_of(seeds.primary), verify_key_of(seeds.recovery)};
  return {{seeds.primary, operators}, {seeds.recovery, operators}};
}

// Returns the new operator key, after both new keys are on disk. Keys that were staged before are
// used again, because a peer may have stored their rotation.
crdt::Result<OperatorKey> stage_rotation(const KeyFiles& files, const gossip::Roster& roster,
                                         const std::string& bootstrap_file) {
  const KeyPair& present = files.present();
  const gossip::VerifyKey signer = verify_key_of(present.primary.seed);
  KeyPair next = files.staged().value_or(draw_key_pair());
  if (files.half_installed()) return next.primary;
  if (!roster.is_operator(signer)) {
    if (roster.is_operator(verify_key_of(next.primary.seed))) return next.primary;
    return crdt::Error("these operator keys were already replaced; use the present ones");
  }
  if (roster.members().empty()) {
    return crdt::Error("these are not the operator keys of the cluster " + roster.cluster());
  }
  auto kept = kept_with_bootstrap_file(roster, bootstrap_file);
  if (!kept) return kept.error();
  const auto rotation = gossip::sign_rotation(
      roster.cluster(), roster.keys().generation_of(signer) + 1,
      {present.primary.seed, present.recovery.seed}, next.primary.operators, std::move(*kept));
  if (!rotation) return rotation.error();
  next.primary.rotations = roster.proof_of(signer);
  next.primary.rotations.push_back(to_record(roster.cluster(), *rotation));
  next.recovery.rotations = next.primary.rotations;
  if (const auto staged = files.stage(next); !staged) return staged.error();
  return next.primary;
}

void print_operator_rotation(const RotateOperatorOptions& options, const KeyFiles& files,
                             std::size_t ended_tokens, const nlohmann::json& reply) {
  if (options.common.json) {
    nlohmann::json result{{"ended_tokens", ended_tokens}};
    for (const char* field : {"operators", "peers", "wait"}) result[field] = reply.at(field);
    std::cout << result.dump(2) << "\n";
    return;
  }
  std::cout << "Replaced both operator keys. Update your copies of these files:\n  "
            << files.primary_path() << "\n  " << files.recovery_path()
            << "\nCheck that these peers are yours:\n";
  for (const nlohmann::json& peer : reply.at("peers")) {
    if (peer.at("state") == "removed") continue;
    std::string line =
        crdt::concat(peer.value("name", ""), " (", peer.value("key", "").substr(0, 16), ") at ",
                     peer.value("address", ""));
    if (const std::string link = slack::string_at(peer, "link");
        !link.empty() && link != "linked" && link != "relayed") {
      line +=
          ". Warning: it is out of reach. Joins and removals that only it knows of have no effect; "
          "run muster doctor when it is back";
    }
    for (const nlohmann::json& flag : peer.value("flags", nlohmann::json::array())) {
      line.append(". Warning: ").append(flag.get<std::string>());
    }
    std::cout << "  " << escape_control(line) << "\n";
  }
  if (ended_tokens > 0) {
    std::cout << "Ended " << plural(ended_tokens, "unused join token")
              << ". Run muster invite again.\n";
  }
  if (options.bootstrap_file.empty()) {
    std::cout << "Containers that start for the first time may need muster peers approve, because\n"
                 "you gave no --bootstrap-file.\n";
  }
  print_wait(reply.at("wait"), options.common.wait);
}

int run_rotate_operator(const RotateOperatorOptions& options) {
  KeyFiles files(options.operator_key, options.recovery_key);
  if (const auto opened = files.open(); !opened) return failed(opened.error(), kUnusable);
  const RotationReply before = call_rotation_route(options.common, "GET");
  if (before.code != kDone) return before.code;
  const gossip::Roster roster = verified_roster(files.present().primary, before.body);
  const auto next = stage_rotation(files, roster, options.bootstrap_file);
  if (!next) return failed(next.error());
  RotationReply after = call_rotation_route(options.common, "POST", rotations_body(*next));
  if (after.code == kDone) {
    if (const auto installed = files.install(); !installed) after.code = failed(installed.error());
  }
  if (after.code != kDone) {
    std::cerr << "The cluster may already use the new keys. Keep the files that end in .next, and\n"
                 "run this command again to finish.\n";
    return after.code;
  }
  const bool changed = after.body.value("changed", true);
  print_operator_rotation(options, files, changed ? before.body.at("invitations").size() : 0,
                          after.body);
  return wait_outcome(after.body.at("wait"), options.common.wait);
}

}  // namespace

void add_rotate_operator(CLI::App& rotate, Action& action) {
  auto options = std::make_shared<RotateOperatorOptions>();
  CLI::App* command = rotate.add_subcommand("operator", "Replace both operator keys");
  add_rotation_options(*command, options->common);
  add_operator_option(*command, options->operator_key);
  command->add_option("--recovery-key", options->recovery_key,
                      "The other key (default: recovery.key beside the operator key)");
  command->add_option("--bootstrap-file", options->bootstrap_file,
                      "Keep the unused entries of this bootstrap file valid");
  command->footer(
      std::string(
          "Both files get new keys. Members stay, and unused join tokens end. If the command is\n"
          "interrupted, run it again. It does not lock out a stolen peer or bootstrap file.\n") +
      wait_help() + "\nExample:\n  muster keys rotate operator --wait all");
  command->callback([options, &action] {
    require_peer(options->common.peer);
    action = [options] { return run_rotate_operator(*options); };
  });
}

}  // namespace node::cli
