#include "node/cli/cluster/peers.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <functional>
#include <iostream>
#include <memory>
#include <string>

#include "gossip/roster/entry.h"
#include "node/cli/cluster/member_proof.h"
#include "node/cli/cluster/operator_key.h"
#include "node/cli/common/admin_client.h"
#include "node/cli/common/status_table.h"
#include "node/core/display_text.h"
#include "node/os/log.h"

namespace node::cli {
namespace {

using gossip::RosterState;
using Json = nlohmann::json;

struct PeersOptions {
  AdminOptions peer;
  std::string operator_key;
  std::string name;
  std::string letter;
  bool json = false;
  bool force = false;
};

std::string left_text(std::uint64_t seconds) {
  if (seconds < 120) return plural(seconds, "second");
  return seconds < 7'200 ? plural(seconds / 60, "minute") : plural(seconds / 3'600, "hour");
}

// Whatever a peer answers goes to a terminal.
std::string said(const Json& object, const char* key, const char* otherwise = "") {
  return escape_control(object.value(key, otherwise));
}

std::string link_text(const Json& peer) {
  if (peer.value("self", false)) return "this peer";
  if (!peer["link"].is_string()) return "-";
  const std::string link = said(peer, "link");
  const std::uint64_t lag = peer["lag"].is_number() ? peer["lag"].get<std::uint64_t>() : 0;
  return link != "linked" || lag == 0 ? link : link + ", lacks " + plural(lag, "change");
}

int list(const PeersOptions& options) {
  auto client = AdminClient::open(options.peer);
  if (!client) return failed(client.error(), kUnusable);
  const auto roster = client->ask("GET", "/peers");
  if (!roster) return failed(roster.error());
  if (options.json) {
    std::cout << roster->dump(2) << "\n";
    return kDone;
  }
  std::vector<std::vector<std::string>> rows{{"name", "state", "letter", "address", "key", "link"}};
  std::string remarks;
  for (const Json& peer : roster->at("peers")) {
    const std::string name = said(peer, "name");
    rows.push_back({name, said(peer, "state"), said(peer, "letter", "-"), said(peer, "address"),
                    said(peer, "key").substr(0, 16), link_text(peer)});
    for (const Json& flag : peer.value("flags", Json::array())) {
      remarks += "  look at " + name + " (" + said(peer, "key").substr(0, 16) +
                 "): " + escape_control(flag.get<std::string>()) + "\n";
    }
  }
  if (roster->at("operators").empty()) {
    remarks += "  " + said(*roster, "name") +
               " answers. This cluster has no operator: the others are those that peers.list of "
               "its configuration names\n";
  }
  for (const Json& name : roster->at("waiting")) {
    remarks += "  " + escape_control(name.get<std::string>()) +
               " joined through a peer that is not known here yet; it is not linked until then\n";
  }
  for (const Json& invitation : roster->value("invitations", Json::array())) {
    remarks += "  token " + said(invitation, "token").substr(0, 16) +
               " can still be used, for the letter " + said(invitation, "letter") + ", for " +
               left_text(invitation.value("expires_in_s", std::uint64_t{0})) + "\n";
  }
  std::cout << "cluster " << said(*roster, "cluster") << "\n"
            << draw_rows(rows) << (remarks.empty() ? "" : "\n" + remarks);
  return kDone;
}

bool is_removed(const Json& peer) { return peer.value("state", "") == "removed"; }

// The peer that goes by this name, or whose key begins so. Of one name, it is the one that is not
// removed.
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
      return crdt::Error("several peers are called " + name +
                         "; name the one you mean by its key, as muster peers list shows it");
    }
    found = peer;
  }
  if (found.is_null()) {
    return crdt::Error("no peer is called " + name +
                       ", nor is that the beginning of a key, of 8 digits or more; muster peers "
                       "list shows who there is");
  }
  if (!found.contains("signing_key")) {
    return crdt::Error(name +
                       " is only in the configurations: take its line out of each, and "
                       "restart");
  }
  return {boost::system::in_place_value, std::move(found)};
}

// The member that `peer` is, by what operators signed, with its next version.
crdt::Result<gossip::Member> member_of(const Json& peer, const std::string& cluster,
                                       const OperatorKey& key, AdminClient& client) {
  const std::string name = peer.value("name", "");
  const auto node = gossip::public_key_from_hex(peer.value("key", ""));
  if (!node) return crdt::Error("the peer's answer holds no key of " + name);
  const auto signed_of_it = client.ask("GET", "/peers/" + to_hex(*node));
  if (!signed_of_it) return signed_of_it.error();
  auto member = read_member_proof(signed_of_it->at("entries"), cluster, key.operators, *node);
  if (member && member->name != name) {
    return crdt::Error("the peer's answer is wrong: " + short_key(*node) + " is the key of " +
                       member->name + ", not of " + name);
  }
  return member;
}

// What may be lost with a peer whose last changes the asked one may not have; empty where nothing.
std::string may_be_lost(const Json& peer) {
  const std::string name = peer.value("name", "");
  const auto covered = peer["covered"].is_number() ? peer["covered"].get<std::uint64_t>() : 0;
  const auto head = peer["head"].is_number() ? peer["head"].get<std::uint64_t>() : 0;
  if (peer["link"] == "linked") {
    if (covered >= head) return "";
    return "the last " + plural(head - covered, "change") + " in the log of " + name +
           " may not have come here yet";
  }
  if (peer["link"] == "relayed") {
    return name + " is not linked with the peer that you ask, and its last changes may still be " +
           "on their way: ask " + name + " itself, or one that muster peers list shows as linked";
  }
  std::string text = name + " is away: what it took after change " + std::to_string(covered) +
                     " of its log may be nowhere else";
  if (head > covered) {
    text +=
        "; it had at least " + plural(head - covered, "more change") + " when it was last heard";
  }
  return text;
}

// The same of the peer that is asked: nobody can ask it afterwards.
std::string may_be_lost_of_asked(const Json& peers, const std::string& name) {
  std::string text = name + " is the very peer that you ask, so it cannot tell you afterwards " +
                     "what the others lack";
  const bool held = std::any_of(peers.begin(), peers.end(), [](const Json& peer) {
    return peer["link"] == "linked" && peer["lag"] == 0;
  });
  if (!held) text += "; at this moment no other peer is known to have all of its changes";
  return text;
}

crdt::Result<void> refuse_loss(const PeersOptions& options, const Json& peers, const Json& peer) {
  const bool asked = peer.value("self", false);
  const std::string loss =
      asked ? may_be_lost_of_asked(peers, peer.value("name", "")) : may_be_lost(peer);
  if (loss.empty()) return {};
  if (options.force) {
    std::cerr
        << escape_control(loss) << "\n"
        << "while its folder is there, muster export of it and muster import here save that\n";
    return {};
  }
  const bool linked = peer["link"] == "linked";
  const bool active = linked && peer.value("state", "") == "active";
  const std::string drain =
      ". There are always some while it takes requests: first muster peers "
      "drain " +
      peer.value("name", "") + ", and this a few seconds later";
  return crdt::Error(loss + (asked    ? ". Ask another peer to remove it, or use --force"
                             : active ? drain
                             : linked ? ". Try again in a moment"
                                      : ". Wait until it is back and has told the others, or give "
                                        "up what only it has with --force"));
}

crdt::Result<void> refuse_letter(const Json& roster, const gossip::Member& member) {
  const std::string letter(1, member.letter);
  for (const Json& peer : roster.at("peers")) {
    const bool self = peer.value("key", "") == gossip::to_hex(member.node_key);
    if (self || is_removed(peer) || peer.value("letter", "") != letter) continue;
    return crdt::Error("the letter " + letter + " belongs to " +
                       peer.value("name", "another peer") + "; choose another");
  }
  for (const Json& invitation : roster.value("invitations", Json::array())) {
    if (invitation.value("letter", "") != letter) continue;
    return crdt::Error("the letter " + letter + " is promised to whoever joins with the token " +
                       invitation.value("token", "").substr(0, 16) +
                       "; choose another, or take that back with muster invite --withdraw");
  }
  return {};
}

// What is to become of a peer: its state, or its letter.
using Turn = std::function<void(gossip::Member&)>;

struct Changed {
  gossip::Member member;
  bool already = false;      // It was removed before.
  bool nobody_left = false;  // No other peer is active.
  bool counts = true;        // Nobody signed a later entry meanwhile.
};

crdt::Result<Changed> change(const PeersOptions& options, AdminClient& client,
                             const OperatorKey& key, const Turn& turn) {
  const auto roster = client.ask("GET", "/peers");
  if (!roster) return roster.error();
  const Json& peers = roster->at("peers");
  const auto peer = find(peers, options.name);
  if (!peer) return peer.error();
  const std::string cluster = roster->at("cluster").get<std::string>();
  auto member = member_of(*peer, cluster, key, client);
  if (!member) return member.error();
  const bool gone = member->state == RosterState::kRemoved;  // As operators signed it.
  turn(*member);
  const bool removes = member->state == RosterState::kRemoved;
  if (gone) {
    if (removes) return Changed{*member, true};
    return crdt::Error(member->name + " (" + short_key(member->node_key) +
                       ") was removed, for ever. Its machine may return with a new key: from an "
                       "empty folder, with a new token");
  }
  if (!options.letter.empty()) {
    if (const auto free = refuse_letter(*roster, *member); !free) return free.error();
  }
  if (removes) {
    if (const auto kept = refuse_loss(options, peers, *peer); !kept) return kept.error();
  }
  const auto record = to_record(cluster, sign_as_operator(cluster, *member, key.seed));
  const auto taken = client.ask("POST", "/peers/entries", {{"entry", crdt::to_hex(record.value)}});
  if (!taken) return taken.error();
  const bool others = std::any_of(peers.begin(), peers.end(), [&](const Json& other) {
    return other.value("state", "") == "active" && other.value("key", "") != peer->value("key", "");
  });
  // An older peer tells of the state alone.
  const bool stands = taken->value("state", "") == gossip::name_of(member->state);
  return Changed{*member, false, !others, taken->value("counts", stands)};
}

// Whoever is changed may itself sign something at the same time, such as that it has joined.
crdt::Result<Changed> change_for_good(const PeersOptions& options, AdminClient& client,
                                      const OperatorKey& key, const Turn& turn) {
  constexpr int kTries = 5;
  for (int tries = 0; tries < kTries; ++tries) {
    auto changed = change(options, client, key, turn);
    if (!changed || changed->counts) return changed;
  }
  return crdt::Error("somebody else changes " + options.name +
                     " at the same time, and later. See muster peers list, and try again");
}

void say(const Changed& changed, const PeersOptions& options) {
  const gossip::Member& member = changed.member;
  const std::string name = escape_control(member.name) + " (" + short_key(member.node_key) + ")";
  if (options.json) {
    std::cout << Json{{"name", member.name},
                      {"key", gossip::to_hex(member.node_key)},
                      {"state", gossip::name_of(member.state)},
                      {"letter", std::string(1, member.letter)}}
                     .dump()
              << "\n";
  } else if (changed.already) {
    std::cout << name << " was removed before; nothing was changed\n";
  } else if (!options.letter.empty()) {
    std::cout << "tasks that " << name << " makes from now on have the letter " << member.letter
              << "; those it made keep theirs\n";
  } else if (member.state == RosterState::kRemoved) {
    std::cout << name << " is removed, for ever: every peer that hears of it closes its links with "
              << "it. What it wrote stays. Its machine may return with a new key\n";
  } else if (member.state == RosterState::kDraining) {
    std::cout << name << " drains: its /readyz answers 503, it still takes what reaches it; "
              << "muster peers activate takes this back\n";
    if (changed.nobody_left) {
      std::cerr << "no peer is active any more: a load balancer that asks /readyz sends Slack's "
                   "requests to nobody\n";
    }
  } else {
    std::cout << name << " is active\n";
  }
}

int run_change(const PeersOptions& options, const Turn& turn) {
  const auto key = read_operator_key(options.operator_key);
  if (!key) return failed(key.error(), kUnusable);
  auto client = AdminClient::open(options.peer);
  if (!client) return failed(client.error(), kUnusable);
  const auto changed = change_for_good(options, *client, *key, turn);
  if (!changed) return failed(changed.error());
  say(*changed, options);
  return kDone;
}

const std::string kWithKey = " \\\n    --operator-key ~/muster-operator/operator.key";

std::string example(const std::string& line) {
  return "Example:\n  muster peers " + line + " --config /var/lib/muster/config.json";
}

CLI::App* add_change(CLI::App& peers, Action& action, const std::string& verb,
                     const std::string& help, const std::shared_ptr<PeersOptions>& options,
                     const Turn& turn) {
  CLI::App* command = peers.add_subcommand(verb, help);
  command->add_option("PEER", options->name, "its name, or the beginning of its key")->required();
  add_admin_options(*command, options->peer);
  add_operator_option(*command, options->operator_key);
  command->add_flag("--json", options->json, "print what was done as JSON");
  command->footer(example(verb + (verb == "letter" ? " b x" : " b")) + kWithKey);
  command->callback([options, turn, &action] {
    require_peer(options->peer);
    action = [options, turn] { return run_change(*options, turn); };
  });
  return command;
}

void add_state(CLI::App& peers, Action& action, const std::string& verb, const std::string& help,
               RosterState state) {
  const auto options = std::make_shared<PeersOptions>();
  const Turn turn = [state](gossip::Member& member) { member.state = state; };
  CLI::App* command = add_change(peers, action, verb, help, options, turn);
  if (state != RosterState::kRemoved) return;
  command->add_flag("--force", options->force, "even where that may lose changes; says which");
}

void add_letter(CLI::App& peers, Action& action) {
  const auto options = std::make_shared<PeersOptions>();
  const Turn turn = [options](gossip::Member& member) { member.letter = options->letter.front(); };
  CLI::App* command = add_change(peers, action, "letter",
                                 "give a peer another letter in task numbers", options, turn);
  command->add_option("LETTER", options->letter, "one that no other peer has")
      ->required()
      ->check([](const std::string& text) {
        const bool letter = text.size() == 1 && text[0] >= 'a' && text[0] <= 'z';
        return letter ? std::string() : std::string("one letter, a to z");
      });
}

}  // namespace

void add_peers(CLI::App& app, Action& action) {
  CLI::App* peers = app.add_subcommand("peers", "who belongs to the cluster, and who is to leave");
  peers->require_subcommand(1);
  auto options = std::make_shared<PeersOptions>();
  CLI::App* listing = peers->add_subcommand("list", "the roster, and how each peer is linked");
  add_admin_options(*listing, options->peer);
  listing->add_flag("--json", options->json, "print the answer as it came");
  listing->footer(example("list"));
  listing->callback([options, &action] {
    require_peer(options->peer);
    action = [options] { return list(*options); };
  });
  add_state(*peers, action, "drain", "send no more traffic to a peer: its /readyz answers 503",
            RosterState::kDraining);
  add_state(*peers, action, "activate", "take a drain back", RosterState::kActive);
  add_letter(*peers, action);
  add_state(*peers, action, "remove", "for ever: no peer links with that key again",
            RosterState::kRemoved);
  peers->footer(example("remove b") + kWithKey);
}

}  // namespace node::cli
