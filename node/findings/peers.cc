#include "node/findings/peers.h"

#include <cstdint>
#include <cstdlib>
#include <map>
#include <string_view>

#include "crdt/base/bytes.h"
#include "gossip/swim/peer_clocks.h"
#include "node/core/display_text.h"
#include "node/findings/fields.h"
#include "slack/base/json/json_reader.h"
#include "slack/runtime/hooks/release.h"

namespace node {
namespace {

constexpr std::uint64_t kLagSecondsMax = 30;  // A linked peer normally lags by milliseconds.

Finding duplicate_identity(const std::string& owner) {
  return {"doubled-peer",
          "Two processes recently used the identity key of " + owner +
              ", and keep breaking each other's links",
          "Find the copy, such as a cloned machine or a copied directory, and stop it. To make it "
          "a separate peer, use `muster invite` and `muster join` with an empty directory"};
}

Finding unknown_key(const std::string& key, bool roster) {
  return with_self_alert(
      slack::SelfAlert::kNever,
      {"unknown-peer", "This peer refuses links from a key that belongs to no member: " + key,
       std::string("If it is one of your peers, ") +
           (roster ? "run `muster invite` here, then `muster join` there with an empty directory"
                   : "add it to peers.list with that public_key, and restart this peer") +
           ". Otherwise, allow only peers to connect to peers.listen"});
}

Finding too_old_peer(const std::string& name) {
  constexpr std::string_view kPrevious = slack::kPreviousReleaseName;
  return {"too-old-peer",
          crdt::concat("This peer refuses links with peer ", name, ", which runs a release before ",
                       kPrevious, ". The two exchange no data, and both may send the same page"),
          crdt::concat("Upgrade through ", kPrevious,
                       ", or stop all peers first. To go on now, stop the peers that are too old, "
                       "and start them with this release")};
}

void add_own_identity(const nlohmann::json& status, Findings& findings) {
  if (fields::true_at(status, "duplicate_identity"))
    findings.push_back(duplicate_identity("this peer"));
  if (const std::string known = fields::text_at(status, "member_name"); !known.empty()) {
    findings.push_back({"other-name",
                        "The configuration names this peer " + fields::text_at(status, "name") +
                            ", but it joined the cluster as " + known + ". Peers cannot be renamed",
                        "Set name back to \"" + known +
                            "\" and restart the peer. If you also changed data_dir, change it "
                            "back, because the old store may hold unreplicated changes"});
  }
  if (const std::string key = fields::text_at(status, "unknown_peer"); !key.empty()) {
    findings.push_back(unknown_key(key, fields::has_roster(status)));
  }
}

void add_other_peer(const nlohmann::json& peer, const std::string& own_software,
                    Findings& findings) {
  const std::string name = fields::text_at(peer, "name");
  if (fields::true_at(peer, "too_old")) findings.push_back(too_old_peer(name));
  const std::string software = fields::text_at(peer, "software");
  if (!software.empty() && !own_software.empty() && software != own_software) {
    findings.push_back(with_self_alert(
        slack::SelfAlert::kAfterADay,
        {"mixed-versions",
         "Peer " + name + " runs " + software + ", but this peer runs " + own_software,
         "Finish the upgrade, so that all peers run the same version"}));
  }
  if (const std::uint64_t violations = fields::count_at(peer, "protocol_violations");
      violations > 0) {
    findings.push_back({"lying-peer",
                        "Peer " + name + " sent " + plural(violations, "invalid message") +
                            ", which this peer rejected",
                        "See \"Recently rejected\" in `muster status`. Check the clocks and "
                        "versions of both peers. If you do not control that peer, remove it"});
  }
  if (fields::true_at(peer, "duplicate_identity"))
    findings.push_back(duplicate_identity("peer " + name));
  // An unlinked peer always lags. It is reported as unreachable instead.
  const std::uint64_t age = fields::count_at(peer, "lag_seconds");
  if (age > kLagSecondsMax && !fields::is_unlinked(peer)) {
    findings.push_back({"stale-peer",
                        "Peer " + name + " is " + plural(fields::count_at(peer, "lag"), "change") +
                            " behind, and has lagged for " + fields::seconds_text(age),
                        "Check its disk, its CPU load and the network. No changes are lost"});
  }
}

void add_clock_skew(const nlohmann::json& status, Findings& findings) {
  constexpr std::int64_t kToleranceMs = std::chrono::milliseconds(gossip::kClockTolerance).count();
  fields::Names skewed;
  fields::Names skews;
  std::int64_t ahead_sum = 0;  // Counts 1 for each clock that is ahead, and -1 for each behind.
  std::int64_t measured = 0;
  for (const nlohmann::json& peer : fields::child(status, "peers")) {
    const std::int64_t ahead = slack::number_at(peer, "clock_ahead_ms").value_or(0);
    const bool is_skewed = ahead < -kToleranceMs || ahead > kToleranceMs;
    if (is_skewed || !fields::is_unlinked(peer)) ++measured;
    if (!is_skewed) continue;
    ahead_sum += ahead < 0 ? -1 : 1;
    const auto seconds = static_cast<std::uint64_t>(std::abs(ahead / 500) + 1) / 2;
    skewed.push_back(fields::text_at(peer, "name"));
    skews.push_back(skewed.back() + " is " + fields::seconds_text(seconds) +
                    (ahead < 0 ? " behind" : " ahead"));
  }
  if (skews.empty()) return;
  // Of two peers, either can be wrong. Of more, this one is if it differs from all in one way.
  const std::string own = fields::text_at(status, "name");
  if (measured > 1 && std::abs(ahead_sum) == measured) skewed = {own};
  findings.push_back({"peer-clock-skew",
                      crdt::concat("The clock of ", fields::comma_list(skewed),
                                   " differs from that of ", measured > 1 ? "the other peers" : own,
                                   ". Compared with ", own, ", ", fields::comma_list(skews)),
                      "Synchronize the wrong clock, for example with `timedatectl set-ntp true`. "
                      "The peer needs no restart"});
}

Finding shared_suffix(const std::string& suffix, const fields::Names& names, bool roster) {
  return {"equal-letters",
          "Peers " + fields::comma_list(names) + " share the task-number suffix " + suffix +
              ". Tasks that they create at the same time get long labels such as 7" + suffix +
              "-3f2a",
          roster ? "Give each a different letter with `muster peers suffix PEER LETTER`"
                 : "Give each a different \"letter\" in its configuration, and restart it"};
}

void add_operator_keys(const nlohmann::json& status, Findings& findings) {
  const auto names_at = [&](const char* key) {
    fields::Names names;
    for (const nlohmann::json& name : fields::child(status, key)) {
      if (name.is_string()) names.push_back(name.get<std::string>());
    }
    return fields::comma_list(names);
  };
  if (const std::string names = names_at("unapproved"); !names.empty()) {
    findings.push_back({"unapproved-peer",
                        "A replaced operator key admitted " + names +
                            ". Such a peer keeps paging, but exchanges no data with the members",
                        "If it is yours, run `muster peers approve PEER`. Otherwise, run `muster "
                        "peers remove PEER --force` and `muster keys rotate cluster-secret`"});
  }
  if (const std::string names = names_at("void_removals"); !names.empty()) {
    findings.push_back(
        {"void-removal",
         "The removal of " + names + " has no effect, because its operator key was replaced",
         "Repeat it with `muster peers remove PEER --force`, or keep the peer with "
         "`muster peers approve PEER`"});
  }
  if (fields::true_at(status, "operator_keys_split")) {
    findings.push_back(
        {"operator-keys-split",
         "Several pairs of operator keys are valid, as after concurrent rotations",
         "Run `muster keys rotate operator` with your newest keys to end all others"});
  }
  if (fields::true_at(status, "membership_changed")) {
    findings.push_back({"membership-changed",
                        "The membership file does not list the cluster's first operator keys, so "
                        "this peer ignores the members and the keys that those have signed",
                        "Put the file's original \"operator\" lines back, and restart the peer. To "
                        "replace the keys, run `muster keys rotate operator`"});
  }
}

void add_shared_suffixes(const nlohmann::json& status, Findings& findings) {
  std::map<std::string, fields::Names> by_suffix;
  by_suffix[fields::text_at(status, "task_suffix")].push_back(fields::text_at(status, "name"));
  for (const nlohmann::json& peer : fields::child(status, "peers")) {
    by_suffix[fields::text_at(peer, "task_suffix")].push_back(fields::text_at(peer, "name"));
  }
  for (const auto& [suffix, names] : by_suffix) {
    if (suffix.empty() || names.size() < 2) continue;
    findings.push_back(shared_suffix(suffix, names, fields::has_roster(status)));
  }
}

}  // namespace

Findings check_peers(const nlohmann::json& status, const std::string& software) {
  Findings findings;
  add_own_identity(status, findings);
  const std::string running = fields::text_at(status, "software");
  if (!running.empty() && running != software) {
    findings.push_back({"old-process",
                        "The running peer is " + running + ", but this program is " + software,
                        "Restart the peers one at a time to load the installed version"});
  }
  for (const nlohmann::json& peer : fields::child(status, "peers")) {
    add_other_peer(peer, running, findings);
  }
  add_shared_suffixes(status, findings);
  add_operator_keys(status, findings);
  add_clock_skew(status, findings);
  return findings;
}

Findings check_reach(std::size_t unreachable, std::size_t others) {
  if (unreachable == 0) return {};
  return {{"peers-unreachable",
           unreachable == others
               ? "This peer cannot reach any other peer. Changes made here are not replicated "
                 "until a link returns"
               : "This peer cannot reach " + std::to_string(unreachable) + " of " +
                     plural(others, "other peer") + ". Changes merge when the links return",
           "Check that the other peers are running and that the network connects them. If the "
           "peers have moved to new addresses, add a current address to peers.seeds"}};
}

}  // namespace node
