// Plays a plan's model steps through the admin API, and checks results against the reference fold.
//
// A live result must equal the fold of that peer's store, and after healing all peers must agree.
// Excused: a peer that has reported a record that no peer could repair.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "simulation/core/failure.h"
#include "simulation/incident/reference_facts.h"
#include "simulation/operators/admin_client.h"
#include "simulation/run/workload.h"

namespace simulation {

class ModelWorkload final : public Workload {
 public:
  ModelWorkload(const Plan& plan, Cluster& cluster, Scheduler& scheduler, Coverage& coverage,
                Verdict& verdict, AdminClient& admin)
      : plan_(plan),
        cluster_(cluster),
        scheduler_(scheduler),
        coverage_(coverage),
        verdict_(verdict),
        admin_(admin) {}

  void schedule() override;
  // Requires that the peers soon give the same live result for every model, and that it equals the
  // fold.
  void audit(const HealedCluster& healed) override;
  void audit_after_expiry(const HealedCluster& healed) override { audit(healed); }

 private:
  // Differs after any change to a peer's replicated data, and after a restart.
  struct Version {
    std::uint64_t epoch = 0;
    crdt::StoreDigest digest;

    bool operator==(const Version&) const = default;
  };

  void perform(const ModelStep& step, std::size_t attempt);
  void note_success(const ModelStep& step);
  void note_crash(NodeIndex node);
  // Returns nothing if the node is down or its log is corrupt.
  [[nodiscard]] std::optional<Version> version_of(NodeIndex node);
  [[nodiscard]] std::optional<ReferenceFacts> facts_of(NodeIndex node);
  void check(NodeIndex node, const ReferenceFacts& facts, const std::string& name,
             const AdminClient::Response& answer);
  // Returns why the results cannot be compared yet, or an empty string after comparing them.
  [[nodiscard]] std::string compare(const std::vector<NodeIndex>& peers,
                                    const std::function<void(Duration)>& pass);
  void fail(Check check, std::string detail);

  const Plan& plan_;
  Cluster& cluster_;
  Scheduler& scheduler_;
  Coverage& coverage_;
  Verdict& verdict_;
  AdminClient& admin_;
  std::map<std::string, std::vector<std::int64_t>> durations_;  // Of phases, by incident.
};

}  // namespace simulation
