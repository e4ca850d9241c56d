#include "node/findings/readiness.h"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include "crdt/repository/catch_up_stage.h"
#include "node/findings/fields.h"

namespace node {
namespace {

// The reasons of node/replica/health.cc. Each has a finding of its own.
constexpr std::array<std::string_view, 9> kExplainedReasons{"starting",    "draining", "joining",
                                                            "leaving",     "removed",  "read-only",
                                                            "catching up", "damaged",  "clock"};

std::string activate_command(const std::string& name) {
  return "`muster peers activate " + name + "`";
}

// Takes the status itself or an entry of "peers". Peers of a static cluster have no state.
bool is_active_member(const nlohmann::json& peer) {
  const std::string state = fields::text_at(peer, "member_state");
  return state.empty() || state == "active";
}

// Other peers do not report their readiness, so it is inferred from the roster and the link.
bool may_be_ready(const nlohmann::json& peer) {
  return is_active_member(peer) && !fields::is_unlinked(peer) &&
         !fields::true_at(peer, "catching_up");
}

void add_no_active_peer(const nlohmann::json& status, Findings& findings) {
  const fields::Names drained = fields::drained_peers(status);
  const nlohmann::json& peers = fields::child(status, "peers");
  const std::string reason = fields::text_at(status, "not_ready");
  const bool serves = is_active_member(status) && (reason.empty() || reason == "starting");
  if (drained.empty() || serves || std::any_of(peers.begin(), peers.end(), may_be_ready)) return;
  findings.push_back(
      {"no-active-peer",
       drained.size() > peers.size()
           ? "Every peer is drained, so no peer is ready and Slack's requests fail"
           : fields::peers_subject(drained, "is", "are") +
                 " drained, and all others are unreachable or not ready. Slack's requests may "
                 "have nowhere to go",
       "Return a peer to service with " + activate_command(drained.front())});
}

void add_own_membership(const nlohmann::json& status, Findings& findings) {
  const std::string state = fields::text_at(status, "member_state");
  if (state == "draining") {
    findings.push_back({"draining",
                        "This peer is drained. It fails /readyz, but serves requests that still "
                        "reach it",
                        "To return it to service, run " +
                            activate_command(fields::text_at(status, "name")) +
                            ". To retire it, run `muster peers remove`",
                        false});
  } else if (state == "joining") {
    findings.push_back({"joining",
                        "This peer is still copying the cluster's data, and serves no Slack "
                        "requests until it finishes",
                        "Keep it running and linked to an active peer"});
  } else if (state == "removed") {
    findings.push_back(
        {"removed",
         "This peer was permanently removed from the cluster. It has no links and serves no Slack "
         "requests",
         "Stop this peer. To keep its unreplicated changes, run `muster export` here, then `muster "
         "import` on another peer. To rejoin, run `muster invite` on another peer, then `muster "
         "join` here with an empty directory"});
  } else if (fields::text_at(status, "not_ready") == "draining") {
    findings.push_back({"stopping", "This peer is shutting down",
                        "No action is needed. It exits after drain_ms", false});
  }
}

Finding catch_up_finding(const std::string& cause) {
  const crdt::CatchUpStage stage = crdt::catch_up_stage(cause);
  if (stage == crdt::CatchUpStage::kEmpty) {
    return {"catching-up",
            "This peer serves nothing until another peer has filled its store. Cause: " + cause,
            "Keep it linked to a peer that is not catching up. If no such peer is left, stop this "
            "one and restore a backup. To go on without the data, start it once, as the service's "
            "user, with `muster serve --accept-restored`"};
  }
  return {"catching-up",
          (stage == crdt::CatchUpStage::kAlone
               ? "This peer pages with an old copy of its data. It signs nobody in, and accepts "
                 "only its local tokens and those of monitors. Cause: "
               : "This peer has an old copy of its data. It serves when it has caught up, or when "
                 "it has reached no current peer for a minute. Cause: ") +
              cause,
          "Start the other peers. For each that is gone for good, run `muster peers remove NAME "
          "--force`"};
}

void add_own_progress(const nlohmann::json& status, Findings& findings) {
  const std::string cause = fields::text_at(status, "catching_up");
  if (!cause.empty() && fields::text_at(status, "member_state") != "removed")
    findings.push_back(catch_up_finding(cause));
  const std::string reason = fields::text_at(status, "not_ready");
  if (reason == "starting") {
    findings.push_back({"starting", "This peer has just started and is fetching missed changes",
                        "Check again in a few seconds", false});
  } else if (reason == "leaving") {
    findings.push_back({"leaving", "This peer is handing over its data for `muster peers remove`",
                        "Check again in a few seconds", false});
  } else if (!reason.empty() && !std::ranges::contains(kExplainedReasons, reason)) {
    findings.push_back({"not-ready", "This peer fails /readyz with the reason \"" + reason + "\"",
                        "Read the peer's log, and run the `muster doctor` of the peer's version"});
  }
}

void add_other_states(const nlohmann::json& status, Findings& findings) {
  fields::Names drained;
  fields::Names syncing;
  for (const nlohmann::json& peer : fields::child(status, "peers")) {
    if (fields::is_drained(peer)) drained.push_back(fields::text_at(peer, "name"));
    if (fields::true_at(peer, "catching_up")) syncing.push_back(fields::text_at(peer, "name"));
  }
  if (!drained.empty()) {
    findings.push_back({"drained-peer",
                        fields::peers_subject(drained, "is", "are") + " drained and not ready",
                        "After maintenance, run " + activate_command(drained.front()), false});
  }
  if (!syncing.empty()) {
    findings.push_back({"syncing-peer",
                        fields::peers_subject(syncing, "is", "are") + " catching up",
                        "Wait. If this lasts, run `muster doctor` there", false});
  }
}

}  // namespace

Findings check_readiness(const nlohmann::json& status) {
  Findings findings;
  // A removed peer no longer receives roster updates.
  const bool knows_others = fields::text_at(status, "member_state") != "removed";
  if (knows_others) add_no_active_peer(status, findings);
  add_own_membership(status, findings);
  add_own_progress(status, findings);
  if (knows_others) add_other_states(status, findings);
  return findings;
}

}  // namespace node
