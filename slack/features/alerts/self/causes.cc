#include "slack/features/alerts/self/causes.h"

#include <algorithm>
#include <utility>

#include "slack/base/text/ascii.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/features/alerts/self/checks.h"
#include "slack/runtime/feature/token_service.h"
#include "slack/runtime/hooks/finding.h"

namespace slack::alerts {
namespace {

constexpr std::chrono::minutes kPeerLostAfter{4};      // Enough for a reboot.
constexpr std::chrono::minutes kFindingLastsAfter{6};  // Two checks have then found it.
constexpr std::chrono::hours kUpgradeTakesMax{24};
constexpr std::chrono::hours kRefusalLastsFor{1};
// Longer than between a monitor's repeats, and shorter than an acknowledgement holds.
constexpr std::chrono::hours kRevokedUseLastsFor{23};
constexpr std::size_t kFindingDetailBytesMax = 200;  // A page must have room for the remedy.

Trouble trouble_of_finding(const Finding& finding) {
  const std::string& message = finding.message;
  const std::size_t end = std::min(message.find(". "), message.size());
  std::string detail = message.substr(std::min(end + 2, message.size()), kFindingDetailBytesMax);
  if (!detail.empty()) detail += ". ";
  return {.code = finding.code,
          .title = message.substr(0, end),
          .advice = crdt::concat(to_valid_utf8(detail), finding.remedy, ".")};
}

// A title that says "this peer" needs that peer's name. Any other would blame the wrong peer.
bool is_about_its_finder(const Finding& finding, const std::string& title) {
  const std::string words = to_lower(title);
  return finding.self_alert == SelfAlert::kForEachPeer || words.contains("this peer") ||
         words.contains("this machine");
}

Trouble trouble_of_sender(const std::string& token, const RefusedSender& refused) {
  if (!refused.revoked_at) {
    return {.code = kRefusedSenderCode,
            .about = token,
            .title = "Muster refuses alerts from " + token,
            .advice = "Correct the monitor. `muster doctor` says how.",
            .error = refused.error,
            .due = crdt::Instant::min(),
            .lasts_until = refused.at + kRefusalLastsFor};
  }
  return {.code = kRevokedTokenCode,
          .about = token,
          .title = "Muster refuses alerts with the revoked token " + token,
          .advice =
              "Give the monitor a token from `muster admins grant " + replacement_name(token) +
              " --role alerts`, which keeps its service and its alerts. Then close this alert, and "
              "it will not return. If those alerts are not wanted, just close it.",
          .due = crdt::Instant::min(),
          .urgent_since = refused.revoked_at,
          .lasts_until = refused.at + kRevokedUseLastsFor};
}

}  // namespace

bool TroubleCauses::is_lost(const std::string& peer) const {
  const auto since = unreachable_since_.find(peer);
  return since != unreachable_since_.end() &&
         since->second + kPeerLostAfter <= context_.now().steady;
}

void TroubleCauses::add_peers(Troubles& troubles, const PeerFacts& facts) {
  Sightings before = std::exchange(unreachable_since_, {});
  Trouble trouble{
      .code = kDeadPeerCode,
      .advice =
          "Start the missing peers, free their disks, or repair the network. `muster doctor` says "
          "why a link fails. If a machine is gone, run `muster peers remove`."};
  crdt::Instant all_lost_at = crdt::Instant::min();
  for (const OtherPeer& peer : facts.others) {
    if (peer.is_reachable) continue;
    const crdt::Instant since = unreachable_since_[peer.name] =
        before.try_emplace(peer.name, context_.now().steady).first->second;
    all_lost_at = std::max(all_lost_at, since + kPeerLostAfter);
    if (!peer.is_active) continue;
    trouble.due = std::min(trouble.due, since + kPeerLostAfter);
    if (is_lost(peer.name)) trouble.members.insert(peer.name);
  }
  if (trouble.due == crdt::Instant::max()) return;
  trouble.title = (trouble.members.size() == 1 ? "Muster cannot reach its peer "
                                               : "Muster cannot reach its peers ") +
                  listed({trouble.members.begin(), trouble.members.end()});
  if (unreachable_since_.size() == facts.others.size() && facts.is_active) {
    const std::string own = context_.peer_names().front();
    troubles.push_back({.code = kLonePeerCode,
                        .about = own,
                        .title = "Peer " + own + " reaches no other peer",
                        .advice = trouble.advice,
                        .due = all_lost_at,
                        .urgent_since = context_.cluster_time()});
    trouble.due = crdt::Instant::max();
  }
  troubles.push_back(std::move(trouble));
}

void TroubleCauses::add_findings(Troubles& troubles) {
  const Findings* findings = context_.own_findings();
  if (findings == nullptr) return;
  Sightings before = std::exchange(found_since_, {});
  for (const Finding& finding : *findings) {
    const std::string& code = finding.code;
    if (!finding.is_problem || finding.self_alert == SelfAlert::kNever) continue;
    const auto due = [&] {
      const crdt::Instant since = before.try_emplace(code, context_.now().steady).first->second;
      return (found_since_[code] = since) + kFindingLastsAfter;
    };
    if (finding.self_alert == SelfAlert::kAsSlackOutage) {
      Trouble& outage = add_failing_provider(troubles, oncall::kDirectMessages, due());
      if (outage.advice.empty()) outage.advice = finding.remedy + '.';
      continue;
    }
    auto trouble = std::ranges::find(troubles, code, &Trouble::code);
    const bool is_first = trouble == troubles.end();
    if (is_first) trouble = troubles.insert(trouble, trouble_of_finding(finding));
    if (finding.self_alert == SelfAlert::kByPaging) continue;
    if (!finding.about.empty()) trouble->members.insert(finding.about);
    if (!is_first) continue;
    trouble->due = due();
    if (finding.self_alert == SelfAlert::kAfterADay) trouble->due += kUpgradeTakesMax;
    const std::string own = context_.peer_names().front();
    if (finding.self_alert == SelfAlert::kForEachPeer) trouble->members.insert(own);
    if (context_.cluster().peers == 1) {
      trouble->advice += " `muster doctor` lists all findings.";
    } else {
      if (is_about_its_finder(finding, trouble->title))
        trouble->title.insert(0, crdt::concat("Peer ", own, ": "));
      trouble->advice += crdt::concat(" `muster doctor` on ", own, " lists all findings.");
    }
  }
}

void TroubleCauses::add_to(Troubles& troubles, const PeerFacts& facts) {
  add_peers(troubles, facts);
  addresses_.add_to(troubles, context_, facts);
  add_findings(troubles);
  for (const auto& [token, refused] : facts.refused_senders) {
    Trouble trouble = trouble_of_sender(token, refused);
    if (context_.cluster_time() < trouble.lasts_until) troubles.push_back(std::move(trouble));
  }
  if (const auto outage = recent_outage(context_)) {
    Trouble& trouble = troubles.emplace_back(trouble_of_finding(outage_finding(context_, *outage)));
    trouble.members = {utc_text(outage->from)};
    trouble.due = crdt::Instant::min();
  }
}

}  // namespace slack::alerts
