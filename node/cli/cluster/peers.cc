// `muster peers`: lists, drains, activates, approves and removes peers, and changes their suffixes.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <functional>
#include <iostream>
#include <memory>
#include <string>
#include "gossip/roster/entry.h"
#include "node/admin/removal.h"
#include "node/admin/settings/sections.h"
#include "node/cli/cluster/commands.h"
#include "node/cli/cluster/member_proof.h"
#include "node/cli/cluster/operator_key.h"
#include "node/cli/cluster/operator_roster.h"
#include "node/cli/cluster/prompt.h"
#include "node/cli/common/admin_client.h"
#include "node/cli/common/status_table.h"
#include "node/core/display_text.h"
#include "node/findings/fields.h"
#include "node/os/log.h"

namespace node::cli {
namespace {

using gossip::RosterState;
using Json = nlohmann::json;

struct PeersOptions {
  AdminOptions peer;
  std::string operator_key;
  std::string name;
  std::string suffix;
  bool json = false;
  bool force = false;
  bool approves = false;
  bool removes = false;
  bool dry_run = false;
  bool yes = false;
};

std::string time_left_text(std::uint64_t seconds) {
  if (seconds < 120) return plural(seconds, "second");
  return seconds < 7'200 ? plural(seconds / 60, "minute") : plural(seconds / 3'600, "hour");
}

// Escapes control characters, because the peer's response is printed to a terminal.
std::string escaped_field(const Json& object, const char* key, const char* otherwise = "") {
  return escape_control(object.value(key, otherwise));
}

std::string link_text(const Json& peer) {
  if (peer.value("self", false)) return "this peer";
  if (!peer["link"].is_string()) return "-";
  const std::string link = escaped_field(peer, "link");
  const std::uint64_t lag = peer["lag"].is_number() ? peer["lag"].get<std::uint64_t>() : 0;
  return link != "linked" || lag == 0 ? link : link + ", " + plural(lag, "change") + " behind";
}

const Json& health_in_roster(const Json& roster, const Json& peer) {
  return fields::child(fields::child(roster, "health"), fields::text_at(peer, "key"));
}

// The version, the free space and the round-trip time.
std::vector<std::string> health_cells(const Json& health) {
  std::vector<std::string> cells(3, "-");
  const std::string software = fields::text_at(health, "software");
  if (!software.empty()) cells[0] = software.substr(software.find(' ') + 1);
  if (health.contains("disk_free_bytes")) {
    cells[1] = size_text(fields::count_at(health, "disk_free_bytes"));
    if (fields::text_at(health, "report") == "old") cells[1] += " (old)";
  }
  if (health.contains("round_trip_us")) {
    const std::uint64_t ms = fields::count_at(health, "round_trip_us") / 1000;
    cells[2] = ms == 0 ? "<1 ms" : std::to_string(ms) + " ms";
  }
  return cells;
}

int list(const PeersOptions& options) {
  auto client = AdminClient::open(options.peer);
  if (!client) return failed(client.error(), kUnusable);
  const auto roster = client->ask("GET", "/peers?health=true");
  if (!roster) return failed(roster.error());
  if (options.json) {
    std::cout << roster->dump(2) << "\n";
    return kDone;
  }
  std::vector<std::vector<std::string>> rows{
      {"name", "state", "letter", "address", "key", "link", "version", "free", "round trip"}};
  std::string remarks;
  for (const Json& peer : roster->at("peers")) {
    const std::string name = escaped_field(peer, "name");
    rows.push_back({name, escaped_field(peer, "state"), escaped_field(peer, "letter", "-"),
                    escaped_field(peer, "address"), escaped_field(peer, "key").substr(0, 16),
                    link_text(peer)});
    for (std::string& cell : health_cells(health_in_roster(*roster, peer)))
      rows.back().push_back(std::move(cell));
    for (const Json& flag : peer.value("flags", Json::array())) {
      remarks += "  Warning for " + name + " (" + escaped_field(peer, "key").substr(0, 16) +
                 "): " + escape_control(flag.get<std::string>()) + "\n";
    }
  }
  if (roster->at("operators").empty()) {
    remarks += "  " + escaped_field(*roster, "name") +
               " answered. This cluster has no operator, so its peers come from peers.list.\n";
  }
  for (const Json& name : roster->at("waiting")) {
    remarks +=
        "  " + escape_control(name.get<std::string>()) +
        " joined through a peer that is not known here yet, and cannot connect until it is.\n";
  }
  for (const Json& invitation : roster->value("invitations", Json::array())) {
    remarks += "  Token " + escaped_field(invitation, "token").substr(0, 16) +
               " is unused. It reserves the letter " + escaped_field(invitation, "letter") +
               " and expires in " +
               time_left_text(invitation.value("expires_in_s", std::uint64_t{0})) + "\n";
  }
  std::cout << "cluster " << escaped_field(*roster, "cluster") << "\n"
            << draw_rows(rows) << (remarks.empty() ? "" : "\n" + remarks);
  return kDone;
}

bool is_removed(const Json& peer) { return peer.value("state", "") == "removed"; }

// Finds a peer by name or key prefix. If several match, prefers the one that is not removed.
crdt::Result<Json> find(const Json& peers, const std::string& name) {
  Json found;
  for (const Json& peer : peers) {
    const bool by_key = name.size() >= 8 && peer.value("key", "").starts_with(name);
    if (peer.value("name", "") != name && !by_key) continue;
    if (!found.is_null() && (is_removed(peer) || is_removed(found))) {
      if (is_removed(found)) found = peer;
      continue;
    }
    if (!found.is_null()) {
      return crdt::Error("several peers are named " + name +
                         "; use the key from muster peers list instead");
    }
    found = peer;
  }
  if (found.is_null()) {
    return crdt::Error("no peer has the name or key prefix " + name +
                       "; see muster peers list. A key prefix needs at least 8 digits");
  }
  if (!found.contains("signing_key")) {
    return crdt::Error(
        name + " is not in the roster; remove it from peers.list on every peer, and restart them");
  }
  return found;
}

// Returns the verified roster member for `peer`, with its next version number.
crdt::Result<gossip::Member> member_of(const Json& peer, gossip::Roster& proven,
                                       AdminClient& client) {
  const std::string name = peer.value("name", "");
  const auto node = gossip::public_key_from_hex(peer.value("key", ""));
  if (!node) return crdt::Error("the peer's response has no key for " + name);
  const auto proof = client.ask("GET", "/peers/" + to_hex(*node));
  if (!proof) return proof.error();
  auto member = read_member_proof(proof->at("entries"), proven, *node);
  if (member && member->name != name) {
    return crdt::Error("the peer's response is inconsistent: " + short_key(*node) +
                       " is the key of " + member->name + ", not of " + name);
  }
  return member;
}

void warn_of_loss(const Json& peer) {
  std::cerr << "With --force, the latest changes of " << escaped_field(peer, "name")
            << " may exist on no other peer.\n"
               "To keep them, run muster export on that peer, then muster import on another.\n";
}

// The longest period of any member applies, so a removal could otherwise start a purge. `health`
// has the period of a peer that has not been linked since the asked one started.
crdt::Result<void> keep_retention_of(const std::string& name, const Json& health,
                                     AdminClient& client, bool dry_run) {
  const auto status = client.ask("GET", "/status");
  if (!status) return status.error();
  std::uint64_t leaving = fields::count_at(health, "retention_days");
  std::uint64_t remaining = 0;
  const auto count = [&](const Json& peer, std::uint64_t days) {
    std::uint64_t& longest = fields::text_at(peer, "name") == name ? leaving : remaining;
    longest = std::max(longest, days);
  };
  count(*status, fields::count_at(fields::child(*status, "retention"), "days"));
  for (const Json& peer : fields::child(*status, "peers"))
    count(peer, fields::count_at(peer, "retention_days"));
  if (leaving <= (remaining == 0 ? kRetentionDays : remaining)) return {};
  std::cerr << "Only " << escape_control(name) << " keeps records for " << leaving
            << " days, so its removal sets that retention for the cluster.\n";
  if (dry_run) return {};
  const auto stored = client.ask("PATCH", "/settings/retention", {{"days", leaving}});
  if (stored) return {};
  return crdt::Error("to keep the older records, first set retention_days on another peer: " +
                     stored.error().message);
}

crdt::Result<void> confirm_sole_duties(const PeersOptions& options, const std::string& name,
                                       const fields::Names& duties) {
  if (duties.empty()) return {};
  std::cerr << "Warning: no other running peer is known to do this work of " << name << ":\n";
  for (const std::string& duty : duties) std::cerr << "  It " << duty << ".\n";
  std::cerr << "To keep that work going, run muster settings move there, or give another peer "
               "these settings.\n";
  if (options.dry_run || options.yes || is_confirmed_at_terminal()) return {};
  return crdt::Error(name + " was not removed; to remove it and stop that work, add --yes");
}

// Says what would stop with the peer, and fails unless the operator accepts that.
crdt::Result<void> prepare_removal(const PeersOptions& options, AdminClient& client) {
  const auto roster = client.ask("GET", "/peers?health=true");
  if (!roster) return roster.error();
  const auto peer = find(roster->at("peers"), options.name);
  if (!peer) return peer.error();
  if (is_removed(*peer)) return {};
  const std::string name = escaped_field(*peer, "name");
  const Json& health = health_in_roster(*roster, *peer);
  if (!health.contains("report_age_seconds")) {
    std::cerr << "There is no report from " << name
              << ". Check its configuration for work that no other peer does, such as backups, and "
                 "for a longer retention_days.\n";
  }
  const auto confirmed =
      confirm_sole_duties(options, name, fields::texts_at(health, "sole_duties"));
  if (!confirmed) return confirmed;
  const auto kept =
      keep_retention_of(fields::text_at(*peer, "name"), health, client, options.dry_run);
  if (kept || !options.force) return kept;
  std::cerr << "Warning: " << kept.error().message << ".\n";
  return {};
}

crdt::Result<void> require_free_suffix(const Json& roster, const gossip::Member& member) {
  const std::string suffix(1, member.suffix);
  for (const Json& peer : roster.at("peers")) {
    const bool self = peer.value("key", "") == gossip::to_hex(member.node_key);
    if (self || is_removed(peer) || peer.value("letter", "") != suffix) continue;
    return crdt::Error("the letter " + suffix + " belongs to " +
                       peer.value("name", "another peer") + "; choose another");
  }
  for (const Json& invitation : roster.value("invitations", Json::array())) {
    if (invitation.value("letter", "") != suffix) continue;
    return crdt::Error("the letter " + suffix + " is reserved by the token " +
                       invitation.value("token", "").substr(0, 16) +
                       "; choose another, or withdraw the token with muster invite --withdraw");
  }
  return {};
}

// Tells the cluster that the member's void removals are not wanted.
crdt::Result<void> withdraw_void_removals(const gossip::Roster& proven,
                                          const gossip::Member& member, const OperatorKey& key,
                                          AdminClient& client) {
  for (const gossip::TokenId& id : proven.void_removals(member.node_key)) {
    const auto record =
        to_record(proven.cluster(), gossip::withdraw(proven.cluster(), key.seed, id));
    const auto taken =
        client.ask("POST", "/peers/withdraw", {{"withdrawal", crdt::to_hex(record.value)}});
    if (!taken) return taken.error();
  }
  return {};
}

// Changes a member's state or suffix.
using MemberEdit = std::function<void(gossip::Member&)>;

struct MemberChange {
  gossip::Member member;
  bool already_removed = false;  // The peer was removed before this command.
  bool no_other_active = false;  // No other peer is active.
  bool took_effect = true;       // No concurrent entry took precedence.
  bool last = false;             // All other peers were removed before.
};

crdt::Result<MemberChange> change(const PeersOptions& options, AdminClient& client,
                                  const OperatorKey& key, const MemberEdit& edit) {
  const auto roster = fetch_roster(key, client);
  if (!roster) return roster.error();
  const Json& peers = roster->at("peers");
  const auto peer = find(peers, options.name);
  if (!peer) return peer.error();
  const std::string cluster = roster->at("cluster").get<std::string>();
  gossip::Roster proven = trusted_roster(key, *roster);
  auto member = member_of(*peer, proven, client);
  if (!member) return member.error();
  const bool gone = member->state == RosterState::kRemoved;  // From the verified entries.
  edit(*member);
  const bool removes = member->state == RosterState::kRemoved;
  if (gone) {
    if (removes) return MemberChange{*member, true};
    return crdt::Error(member->name + " (" + short_key(member->node_key) +
                       ") was removed permanently; to add its machine again, join from an empty "
                       "directory with a new token");
  }
  // Any entry but a removal would admit the peer.
  if (proven.unapproved().contains(member->node_key) && !options.approves && !options.force) {
    return crdt::Error(member->name +
                       " is not a member: " + describe(gossip::RosterFlag::kUnapproved, *member));
  }
  if (!options.suffix.empty()) {
    if (const auto free = require_free_suffix(*roster, *member); !free) return free.error();
  }
  if (removes && options.force) warn_of_loss(*peer);
  const auto record = to_record(cluster, sign_as_operator(cluster, *member, key.seed));
  const Json body{{"entry", crdt::to_hex(record.value)}};
  const auto taken = removes && !options.force ? client.ask("POST", "/peers/remove", body)
                                               : client.ask("POST", "/peers/entries", body);
  if (!taken) return taken.error();
  if (options.approves) {
    const auto withdrawn = withdraw_void_removals(proven, *member, key, client);
    if (!withdrawn) return withdrawn.error();
  }
  const bool others = std::any_of(peers.begin(), peers.end(), [&](const Json& other) {
    return other.value("state", "") == "active" && other.value("key", "") != peer->value("key", "");
  });
  const auto remains = [](const Json& other) { return other.value("state", "") != "removed"; };
  const bool last = std::ranges::count_if(peers, remains) == 1;
  return MemberChange{*member, false, !others, taken->value("counts", false), last};
}

// Retries, because the peer may concurrently sign its own entry, for example on joining.
crdt::Result<MemberChange> change_with_retries(const PeersOptions& options, AdminClient& client,
                                               const OperatorKey& key, const MemberEdit& edit) {
  constexpr int kTries = 5;
  for (int tries = 0; tries < kTries; ++tries) {
    auto changed = change(options, client, key, edit);
    if (!changed || changed->took_effect) return changed;
  }
  return crdt::Error("a concurrent change to " + options.name +
                     " took precedence; check muster peers list and try again");
}

void print_change(const MemberChange& changed, const PeersOptions& options) {
  const gossip::Member& member = changed.member;
  const std::string name = escape_control(member.name) + " (" + short_key(member.node_key) + ")";
  const bool ended = member.state == RosterState::kRemoved && changed.last;
  if (options.json) {
    std::cout << Json{{"name", member.name},
                      {"key", gossip::to_hex(member.node_key)},
                      {"state", gossip::name_of(member.state)},
                      {"letter", std::string(1, member.suffix)}}
                     .dump()
              << "\n";
  } else if (changed.already_removed) {
    std::cout << name << " was already removed. Nothing was changed.\n";
  } else if (options.approves) {
    std::cout << name << " is approved as a member.\n";
  } else if (!options.suffix.empty()) {
    std::cout << name << " now uses the task-number suffix " << member.suffix
              << ". Existing tasks keep their numbers.\n";
  } else if (ended) {
    std::cout << name
              << " was removed permanently. It was the last peer, so the cluster has ended.\n"
              << "Its data_dir holds the only copy of the data.\n";
  } else if (member.state == RosterState::kRemoved) {
    std::cout << name << " was removed permanently. "
              << (options.force ? "The data that it had replicated is kept.\n"
                                : "All its data is kept.\n")
              << "Peers disconnect from it as they receive the removal.\n"
              << kPrintProxyFilesAgain;
  } else if (member.state == RosterState::kDraining) {
    std::cout << name << " is draining. Its /readyz returns 503, but it still serves requests.\n"
              << "To undo this, run muster peers activate.\n";
  } else {
    std::cout << name << " is active.\n";
  }
  if (changed.no_other_active && member.state != RosterState::kActive && !ended) {
    std::cerr << "Warning: no peer is active. Slack's requests will fail until you activate one.\n";
  }
}

int run_change(const PeersOptions& options, const MemberEdit& edit) {
  const auto key = read_operator_key(options.operator_key);
  if (!key && !options.dry_run) return failed(key.error(), kUnusable);
  auto client =
      AdminClient::open(options.peer, AdminClient::kAnswerWithin + PendingRemoval::kTimeout);
  if (!client) return failed(client.error(), kUnusable);
  if (options.removes) {
    if (const auto prepared = prepare_removal(options, *client); !prepared)
      return failed(prepared.error());
  }
  if (options.dry_run) {
    std::cerr << "This was a dry run. Nothing was changed.\n";
    return kDone;
  }
  const auto changed = change_with_retries(options, *client, *key, edit);
  if (!changed) return failed(changed.error());
  print_change(*changed, options);
  return kDone;
}

std::string example(const std::string& line) { return "Example:\n  muster peers " + line; }

CLI::App* add_change(CLI::App& peers, Action& action, const std::string& verb,
                     const std::string& help, const std::shared_ptr<PeersOptions>& options,
                     const MemberEdit& edit) {
  CLI::App* command = peers.add_subcommand(verb, help);
  command->add_option("PEER", options->name, "Name of the peer, or a prefix of its key")
      ->required();
  add_admin_options(*command, options->peer);
  add_operator_option(*command, options->operator_key);
  command->add_flag("--json", options->json, "Print the result as JSON");
  command->footer(example(verb + (verb == "letter" ? " b x" : " b")));
  command->callback([options, edit, &action] {
    require_peer(options->peer);
    action = [options, edit] { return run_change(*options, edit); };
  });
  return command;
}

void add_state(CLI::App& peers, Action& action, const std::string& verb, const std::string& help,
               RosterState state) {
  const auto options = std::make_shared<PeersOptions>();
  const MemberEdit edit = [state](gossip::Member& member) { member.state = state; };
  CLI::App* command = add_change(peers, action, verb, help, options, edit);
  if (state != RosterState::kRemoved) return;
  options->removes = true;
  command->add_flag("--dry-run", options->dry_run, "Only say what work would stop with the peer");
  command->add_flag("--force", options->force, "Remove the peer even if changes may be lost");
  command->add_flag("--yes", options->yes, "Remove the peer even if some work stops with it");
}

void add_approve_command(CLI::App& peers, Action& action) {
  const auto options = std::make_shared<PeersOptions>();
  options->approves = true;
  // Signs the present version again. The peer may have signed the next one while it was cut off.
  add_change(peers, action, "approve", "Keep a peer that a replaced key admitted or removed",
             options, [](gossip::Member& member) { --member.version; });
}

void add_suffix_command(CLI::App& peers, Action& action) {
  const auto options = std::make_shared<PeersOptions>();
  const MemberEdit edit = [options](gossip::Member& member) {
    member.suffix = options->suffix.front();
  };
  CLI::App* command =
      add_change(peers, action, "letter", "Change a peer's task-number suffix", options, edit);
  command->alias("suffix");
  command->add_option("LETTER", options->suffix, "A letter that no other peer uses")
      ->required()
      ->check([](const std::string& text) {
        const bool suffix = text.size() == 1 && text[0] >= 'a' && text[0] <= 'z';
        return suffix ? std::string() : std::string("expected one letter, a to z");
      });
}

}  // namespace

void add_peers(CLI::App& app, Action& action) {
  CLI::App* peers = app.add_subcommand("peers", "List, drain or remove the cluster's peers");
  peers->require_subcommand(1);
  auto options = std::make_shared<PeersOptions>();
  CLI::App* listing =
      peers->add_subcommand("list", "List the peers with their links, versions and free space");
  add_admin_options(*listing, options->peer);
  listing->add_flag("--json", options->json, "Print the result as JSON");
  listing->footer(example("list"));
  listing->callback([options, &action] {
    require_peer(options->peer);
    action = [options] { return list(*options); };
  });
  add_state(*peers, action, "drain", "Take a peer out of service, so that its /readyz returns 503",
            RosterState::kDraining);
  add_state(*peers, action, "activate", "Return a drained peer to service", RosterState::kActive);
  add_suffix_command(*peers, action);
  add_approve_command(*peers, action);
  add_state(*peers, action, "remove",
            "Remove a peer permanently, after it has handed over its data", RosterState::kRemoved);
  peers->footer(example("remove b"));
}

}  // namespace node::cli
