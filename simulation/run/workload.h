// A feature's traffic and its checks in a simulation run. To add one, implement Workload, list it
// in make_workloads(), and add its steps to Plan and for_each_step_list().
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "simulation/check/oracle.h"
#include "simulation/cluster/affected_documents.h"
#include "simulation/cluster/cluster.h"
#include "simulation/cluster/store_view.h"
#include "simulation/core/failure.h"
#include "simulation/core/random_stream.h"
#include "simulation/operators/admin_client.h"
#include "simulation/paging/paged_alert.h"

namespace simulation {

// The cluster after all faults have ended and its peers have converged.
struct HealedCluster {
  std::vector<NodeIndex> peers;        // Those that must agree. Never empty.
  std::function<void(Duration)> pass;  // Runs the cluster for some time.
  AffectedDocuments affected{};
};

// Every method does nothing if the plan does not enable the workload. Failures go to the Verdict.
class Workload {
 public:
  virtual ~Workload() = default;

  // Schedules the plan's steps.
  virtual void schedule() {}
  // The store of `node` is about to be lost. `others` are the stores that remain.
  virtual void lost(NodeIndex /*node*/, const StoreView& /*view*/,
                    const std::vector<Outline>& /*others*/) {}
  // Checks what must hold on one peer at any time.
  virtual void check_peer(NodeIndex /*node*/) {}
  // Checks the healed cluster.
  virtual void audit(const HealedCluster& healed) = 0;
  // Checks it again at the end of the run, when more data has expired.
  virtual void audit_after_expiry(const HealedCluster& /*healed*/) {}
  // Counts the changes that were reported to a user as stored.
  [[nodiscard]] virtual std::uint64_t acknowledged() const { return 0; }
  // Adds to the run's report.
  virtual void report(std::vector<PagedAlert>& /*alerts*/) const {}
};

// The parts of a run that workloads use. All of them outlive the workloads.
struct WorkloadContext {
  const Plan& plan;
  Cluster& cluster;
  Scheduler& scheduler;
  Coverage& coverage;
  Verdict& verdict;
  AdminClient& admin;
  Oracle& oracle;
  std::function<bool()> fault_free;    // Whether no fault is active or recent.
  std::function<void(Duration)> pass;  // Runs the cluster for some time.
  Diagram* diagram = nullptr;          // Set if the run is recorded.
};

// For audits: runs the cluster until `peer` has answered. A new peer answers 503 until it has
// compared all its data with another peer's, so that answer is retried for five minutes.
[[nodiscard]] AdminClient::Response read_from(const WorkloadContext& context, NodeIndex peer,
                                              const std::string& target);

// At the time `at`, asks a peer that `random` chooses. `then` gets that peer and its response.
// `context` and `random` must outlive the run.
void ask_any_peer_at(const WorkloadContext& context, RandomStream& random, Time at,
                     const AdminClient::Question& question,
                     const std::function<void(NodeIndex, const AdminClient::Response&)>& then = {});

using Workloads = std::vector<std::unique_ptr<Workload>>;
using MakeWorkloads = Workloads (*)(const WorkloadContext& context);

// Returns all workloads, in the order of their audits.
[[nodiscard]] Workloads make_workloads(const WorkloadContext& context);

}  // namespace simulation
