#include "simulation/run/workload.h"

#include <optional>
#include <utility>

#include "simulation/follow/workload.h"
#include "simulation/incident/audit.h"
#include "simulation/incident/webhook_checks.h"
#include "simulation/run/access_workload.h"
#include "simulation/run/alert_purge_workload.h"
#include "simulation/run/alert_workload.h"
#include "simulation/run/balancer_workload.h"
#include "simulation/run/leaver_workload.h"
#include "simulation/run/model_workload.h"
#include "simulation/run/paging_workload.h"
#include "simulation/run/persona_audit.h"
#include "simulation/run/routine_workload.h"
#include "simulation/run/selftest_workload.h"
#include "simulation/run/setup_workload.h"
#include "simulation/run/site_workload.h"
#include "simulation/run/split_edit_workload.h"
#include "simulation/run/status_workload.h"
#include "simulation/run/ticket_workload.h"
#include "simulation/run/unmatched_workload.h"

namespace simulation {
namespace {

void report_now(const WorkloadContext& context, std::optional<Failure> failure) {
  if (!failure) return;
  failure->at = context.scheduler.now();
  context.verdict.fail(*std::move(failure));
}

class AuditedPersonas final : public Workload {
 public:
  explicit AuditedPersonas(const WorkloadContext& context)
      : traffic_(context.plan, context.cluster, context.scheduler, context.coverage),
        audit_(traffic_, context.cluster, context.scheduler, context.coverage, context.verdict,
               context.pass) {}

  void schedule() override { traffic_.schedule(); }
  void lost(NodeIndex node, const StoreView&, const std::vector<Outline>& others) override {
    traffic_.lost(node, others);
  }
  void check_peer(NodeIndex node) override { audit_.check_disk(node); }
  void audit(const HealedCluster&) override { audit_.run(); }

 private:
  PersonaWorkload traffic_;
  PersonaAudit audit_;
};

class AuditedFollowing final : public Workload {
 public:
  explicit AuditedFollowing(const WorkloadContext& context)
      : context_(context),
        traffic_(context.plan.options, context.cluster, context.scheduler, context.coverage) {}

  void schedule() override { traffic_.schedule(); }
  void check_peer(NodeIndex node) override { report_now(context_, traffic_.check_peer(node)); }
  void audit(const HealedCluster& healed) override {
    report_now(context_, traffic_.audit(healed.pass, healed.affected));
  }

 private:
  WorkloadContext context_;
  FollowWorkload traffic_;
};

class AuditedIncidents final : public Workload {
 public:
  explicit AuditedIncidents(const WorkloadContext& context)
      : context_(context),
        traffic_(
            context.plan, context.cluster, context.scheduler, context.fault_free,
            [this](const auto& request, auto second) { context_.oracle.sent(request, second); }) {
    traffic_.set_diagram(context.diagram);
  }

  void schedule() override { traffic_.schedule(); }
  void lost(NodeIndex, const StoreView& view, const std::vector<Outline>& others) override {
    traffic_.lost(view, others);
  }
  void audit(const HealedCluster& healed) override {
    report_now(context_, audit_incidents(traffic_, healed.peers, healed.pass, context_.coverage));
  }
  [[nodiscard]] std::uint64_t acknowledged() const override { return traffic_.acknowledged(); }

 private:
  WorkloadContext context_;
  IncidentWorkload traffic_;
};

// The other workloads produce the events.
class AuditedWebhooks final : public Workload {
 public:
  explicit AuditedWebhooks(WorkloadContext context) : context_(std::move(context)) {}

  void schedule() override {
    if (context_.plan.options.webhooks > 0) watch_faults();
  }

  void audit(const HealedCluster& healed) override {
    rules_.lost = healed.affected.lost;
    report_now(context_, audit_webhooks(context_.plan, context_.cluster.outbound().webhooks(),
                                        context_.cluster.machine(healed.peers.front()), rules_,
                                        healed.pass, context_.coverage));
  }

 private:
  void watch_faults() {
    if (!context_.fault_free()) rules_.disturbed.insert(context_.scheduler.now());
    context_.scheduler.after(1s, [this] { watch_faults(); });
  }

  WorkloadContext context_;
  WebhookRules rules_;
};

}  // namespace

AdminClient::Response read_from(const WorkloadContext& context, NodeIndex peer,
                                const std::string& target) {
  const Time deadline = context.scheduler.now() + 5min;
  while (true) {
    const auto answer = std::make_shared<std::optional<AdminClient::Response>>();
    context.admin.ask(peer, {"GET", target, {}}, [answer](const auto& given) { *answer = given; });
    while (!*answer && !context.verdict.failure()) context.pass(20ms);
    AdminClient::Response given = answer->value_or(AdminClient::Response{});
    if (given.status != 503 || context.scheduler.now() >= deadline) return given;
    context.pass(1s);
  }
}

void ask_any_peer_at(const WorkloadContext& context, RandomStream& random, Time at,
                     const AdminClient::Question& question,
                     const std::function<void(NodeIndex, const AdminClient::Response&)>& then) {
  context.scheduler.at(at, [&context, &random, question, then] {
    const NodeIndex peer =
        context.cluster.placement().route(random.below(context.plan.options.nodes));
    context.admin.ask(peer, question, [peer, then](const AdminClient::Response& response) {
      if (then) then(peer, response);
    });
  });
}

Workloads make_workloads(const WorkloadContext& context) {
  Workloads all;
  all.push_back(std::make_unique<AlertWorkload>(context.plan, context.cluster.machines(),
                                                context.cluster.placement(), context.scheduler,
                                                context.coverage, context.verdict, context.admin));
  all.push_back(std::make_unique<AccessWorkload>(context));
  all.push_back(std::make_unique<LeaverWorkload>(context));
  all.push_back(std::make_unique<SplitEditWorkload>(context));
  all.push_back(std::make_unique<AlertPurgeWorkload>(context));
  all.push_back(std::make_unique<SetupWorkload>(context));
  all.push_back(std::make_unique<SelftestWorkload>(context));
  all.push_back(std::make_unique<UnmatchedWorkload>(context));
  all.push_back(std::make_unique<SiteWorkload>(context));
  all.push_back(std::make_unique<TicketWorkload>(context));
  all.push_back(std::make_unique<RoutineWorkload>(context));
  all.push_back(std::make_unique<PagingWorkload>(context));
  all.push_back(std::make_unique<ModelWorkload>(context.plan, context.cluster, context.scheduler,
                                                context.coverage, context.verdict, context.admin));
  all.push_back(std::make_unique<StatusWorkload>(context));
  all.push_back(std::make_unique<AuditedFollowing>(context));
  all.push_back(std::make_unique<AuditedPersonas>(context));
  all.push_back(std::make_unique<AuditedIncidents>(context));
  all.push_back(std::make_unique<AuditedWebhooks>(context));
  all.push_back(std::make_unique<BalancerWorkload>(context));
  return all;
}

}  // namespace simulation
