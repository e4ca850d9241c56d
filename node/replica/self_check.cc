#include "node/replica/self_check.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "node/admin/feature_checks.h"
#include "node/core/socket_state.h"
#include "node/findings/duties.h"
#include "node/findings/socket_mode.h"
#include "node/findings/status.h"
#include "node/findings/storage.h"
#include "slack/base/json/json_reader.h"

namespace node {
namespace {

// The first report waits for the server's measurements, or it would withdraw findings for a moment.
constexpr std::chrono::seconds kFirstCheckAfter{10};
constexpr std::chrono::seconds kCheckPauseMin{1};
constexpr std::chrono::seconds kCheckStatusEvery{60};
constexpr std::chrono::seconds kCheckProblemEvery{5};  // So that the others soon learn of a repair.
constexpr std::chrono::seconds kCheckFeaturesEvery{300};
// A part takes at most about 10 ms, so the checks use at most a two-thousandth of a core.
constexpr std::chrono::seconds kCheckPausePerPart{20};
// A replica without a server gets no measurements, and may run for months of virtual time. Its
// pauses grow while there is no news.
constexpr int kCheckSlowdownMax = 64;
constexpr std::size_t kOwnFindingsListedMax =
    200;  // The console asks for them every second or two.

// The measurements that begin or end a finding or a duty.
auto decisive_facts(const SystemFacts& facts) {
  const Findings disk =
      check_disk(facts.disk_free_bytes, facts.disk_bytes, facts.disk_reserve_bytes, "");
  return std::tuple(disk.empty() ? "" : disk[0].code, facts.config, facts.backup,
                    facts.export_error.empty(), socket_state_in(facts.metrics));
}

}  // namespace

SelfCheck::SelfCheck(ReplicaCore& core, AdminEndpoint& admin, crdt::Instant began,
                     std::function<Status()> status)
    : core_(core),
      admin_(admin),
      status_(std::move(status)),
      status_due_(began + kFirstCheckAfter),
      features_due_(began + kCheckStatusEvery) {}

void SelfCheck::set_system(const SystemFacts& facts) {
  if (!checked_at_) status_due_ = core_.now.steady;
  if (decisive_facts(facts) != decisive_facts(system_)) expedite();
  if (checked_at_ && has_status_problem_)
    status_due_ = std::min(status_due_, *checked_at_ + kCheckProblemEvery);
  system_ = facts;
  slowdown_ = 1;
}

void SelfCheck::expedite() {
  if (checked_at_) status_due_ = std::min(status_due_, *checked_at_ + kCheckPauseMin);
}

void SelfCheck::settings_changed() {
  expedite();
  features_due_ = std::min(features_due_, core_.now.steady + kCheckPauseMin);
}

crdt::Instant SelfCheck::tick() {
  // A failed write would close the links, and the others would not learn that the disk is full.
  reports_.store(system_.disk_free_bytes >= system_.disk_reserve_bytes);
  const bool is_available = core_.why_unavailable().empty();
  if (std::exchange(was_available_, is_available) != is_available) expedite();
  if (std::exchange(core_.are_findings_outdated, false)) settings_changed();
  if (core_.now.steady >= status_due_) check_now();
  if (!is_available) return status_due_;  // The features refuse requests.
  if (core_.now.steady >= features_due_) start_feature_checks();
  return std::min(status_due_, features_due_);
}

void SelfCheck::start_feature_checks() {
  static constexpr slack::LongKind kOwnChecks{"", slack::LongKind::Order::kOneByOne, 1};
  const auto finish = [this](AdminContext&, const Findings& found) {
    of_features_ = found;
    status_due_ = core_.now.steady;
    features_due_ = core_.now.steady +
                    std::max(slowdown_ * kCheckFeaturesEvery, feature_parts_ * kCheckPausePerPart);
    if (system_.disk_bytes == 0) slowdown_ = std::min(4 * slowdown_, kCheckSlowdownMax);
  };
  // Every reader can see the result, on any peer.
  const AdminWork checks = check_features({slack::Role::kReader}, finish);
  const auto part = [this, checks](AdminContext& context, slack::Budget& budget) {
    ++feature_parts_;
    return checks(context, budget);
  };
  features_due_ = core_.now.steady + kCheckFeaturesEvery;
  if (admin_.queue_long(kOwnChecks, part)) feature_parts_ = 0;
}

// Every peer sees a dead one, but only the two ends see a broken link.
Findings SelfCheck::check_links(const Status& status) {
  Findings findings;
  auto earlier = std::exchange(unlinked_since_, {});
  for (const gossip::PeerStatus& peer : status.peers) {
    if (peer.member != "alive" || peer.state == "linked" || peer.state == "relayed") continue;
    const crdt::Instant since = earlier.try_emplace(peer.name, core_.now.steady).first->second;
    unlinked_since_[peer.name] = since;
    if (core_.now.steady - since < kCheckStatusEvery) continue;
    findings.push_back({"unreachable-peer",
                        "There is no link to peer " + peer.name + ", although other peers reach it",
                        "Check the network between the two. `muster doctor` on either tests it"});
  }
  return findings;
}

void SelfCheck::check_now() {
  const Status status = status_();
  const auto json = slack::parse_json(to_json(status)).value_or(nlohmann::json::object());
  Findings findings = check_status(json, slack::string_at(json, "software"));
  append_findings(findings, check_socket_mode(system_.metrics));
  append_findings(findings, check_links(status));
  has_status_problem_ = std::ranges::any_of(findings, &Finding::is_problem);
  if (of_features_) append_findings(findings, *of_features_);
  std::stable_partition(findings.begin(), findings.end(), std::mem_fn(&Finding::is_problem));

  std::map<std::string, crdt::WallTime> since;  // By id.
  for (const DatedFinding& one : std::exchange(found_, {}))
    since[finding_id(one.finding)] = one.since;
  const crdt::WallTime now = cluster_time();
  for (const Finding& finding : findings) {
    if (found_.size() < kOwnFindingsListedMax || is_worth_sharing(finding, false))
      found_.push_back({finding, since.try_emplace(finding_id(finding), now).first->second});
  }
  if (of_features_) core_.findings = std::move(findings);
  if (reports_.share(own_report())) slowdown_ = 1;
  checked_at_ = core_.now.steady;
  status_due_ = core_.now.steady + slowdown_ * kCheckStatusEvery;
}

crdt::WallTime SelfCheck::cluster_time() const {
  return core_.peer ? core_.peer->cluster_time(core_.now) : core_.now.wall;
}

PeerReport SelfCheck::own_report() const {
  return {core_.config.name,
          core_.config.gossip.software,
          cluster_time(),
          system_.disk_bytes == 0 ? std::nullopt : std::optional(system_.disk_free_bytes),
          own_duties(core_.config, system_),
          found_,
          0,
          static_cast<std::uint64_t>(core_.config.retention.keep / std::chrono::hours(24))};
}

ClusterHealth SelfCheck::cluster_health() const { return reports_.cluster_health(own_report()); }

}  // namespace node
