#include "simulation/run/run.h"

#include <algorithm>
#include <memory>
#include <set>
#include <stdexcept>

#include "crdt/base/check.h"
#include "simulation/check/archive.h"
#include "simulation/check/boards.h"
#include "simulation/check/bounds.h"
#include "simulation/check/cursor_checker.h"
#include "simulation/check/equality.h"
#include "simulation/check/oracle.h"
#include "simulation/check/status_checker.h"
#include "simulation/cluster/nemesis.h"
#include "simulation/core/shared_secret_cache.h"
#include "simulation/core/signature_cache.h"
#include "simulation/operators/operators.h"
#include "simulation/run/diagram_recorder.h"
#include "simulation/run/faulty_peers.h"
#include "simulation/run/run_settings.h"
#include "simulation/run/traffic.h"
#include "simulation/run/workload.h"

namespace simulation {
namespace {

class Runner {
 public:
  Runner(const Plan& plan, const RunSettings& settings)
      : plan_(plan),
        trace_(trace_of(settings)),
        archive_(scheduler_, coverage_, verdict_),
        cluster_(plan.options, scheduler_, trace_, coverage_,
                 storage_of(plan.options, settings, archive_)),
        oracle_(plan_, coverage_, verdict_),
        traffic_(plan_, cluster_, scheduler_, coverage_, oracle_, [this] { return fault_free(); }),
        nemesis_(plan.options, cluster_, scheduler_, coverage_,
                 [this](NodeIndex node) { on_loss(node); }),
        operator_checker_(cluster_, scheduler_, coverage_, verdict_),
        operators_(plan_, cluster_, scheduler_, coverage_, operator_checker_, hooks()),
        cursors_(plan.options.seed, cluster_.machines(), archive_, nemesis_),
        status_checker_(cluster_.machines(),
                        [this](Duration time) { return pass(time), passing(); }),
        faulty_peers_(plan, scheduler_, coverage_, verdict_),
        workloads_(make_workloads({plan, cluster_, scheduler_, coverage_, verdict_, operators_,
                                   oracle_, [this] { return fault_free(); },
                                   [this](Duration time) { pass(time); }})),
        check_random_(plan.options.seed, "looks") {
    for (NodeIndex node = 0; node < cluster_.size(); ++node) {
      archive_.add_node(cluster_.machine(node).disk());
    }
    cluster_.network().set_interceptor(settings.interceptor != nullptr ? *settings.interceptor
                                                                       : faulty_peers_);
    if (settings.diagram != nullptr) recorder_.emplace(*settings.diagram, cluster_.machines());
  }

  Report run() {
    try {
      play();
    } catch (const std::runtime_error& error) {  // Thrown for an unreadable store.
      fail("safety", "stores stay readable", error.what());
    }
    if (recorder_) recorder_->finish(scheduler_.now());
    return report();
  }

 private:
  void play() {
    traffic_.schedule();
    nemesis_.schedule(plan_.faults);
    operators_.schedule();
    for (const auto& workload : workloads_) workload->schedule();
    if (plan_.options.members > 0) operator_checker_.schedule();
    for (Time at = kCheckEvery; at < plan_.options.length; at += kCheckEvery) {
      scheduler_.at(at, [this] { check_node(check_random_.below(cluster_.size())); });
    }
    pass(plan_.options.length);
    nemesis_.heal();
    traffic_.expedite();
    operators_.expedite();
    if (passing()) finish_operator_steps();
    if (passing()) finish_traffic();
    if (passing()) converge();
    for (const NodeIndex node : operators_.force_removed()) on_loss(node);
    if (passing()) check_removed();
    audit_workloads(&Workload::audit);
    if (passing()) check_boards();
    if (passing()) converge();
    if (passing()) check_quiescence();
    if (passing()) check_statuses();
    if (passing() && plan_.options.members > 0) inspect();
    if (passing()) wait_for_purge();
    audit_workloads(&Workload::audit_after_expiry);
    if (passing()) check_cursors();
    if (passing())
      converge();  // A late answer from Slack may have caused a change that is still replicating.
    if (passing()) check_all();
    if (passing()) check_audit_log();
    if (passing()) check_calls();
  }

  Operators::Hooks hooks() {
    return {[this](NodeIndex node) { on_loss(node); },
            [this](NodeIndex joiner, NodeIndex sponsor) { nemesis_.on_join_step(joiner, sponsor); },
            [this](const std::string& channel) { oracle_.channel_forgotten(channel); },
            [this] { oracle_.suffix_shared(); }};
  }

  void finish_operator_steps() {
    const Time until = scheduler_.now() + kOperatorStepsMax;
    while (passing() && !operators_.idle() && scheduler_.now() < until) pass(kPoll);
    if (!passing() || operators_.idle()) return;
    fail("liveness", "after healing every order is carried out", operators_.unfinished_steps());
  }

  // Stops the removed nodes, which have been refused for long enough to test that.
  void stop_removed_nodes() {
    for (NodeIndex node = 0; node < cluster_.size(); ++node) {
      if (cluster_.placement().role(node) != MachineRole::kRemoved) continue;
      cluster_.machine(node).process().stop_permanently();
    }
  }

  void inspect() {
    operators_.inspect(healthy_members());
    pass(kInspectionTime);
  }

  [[nodiscard]] node::Store& store(NodeIndex node) { return cluster_.machine(node).store(); }
  [[nodiscard]] bool passing() const { return !verdict_.failure(); }

  // Clock drift alone can make a node suspect a VM rollback and replace its Replica.
  [[nodiscard]] bool fault_free() const {
    const Time earliest = scheduler_.now() - Nemesis::kRecoveryTime;
    return nemesis_.fault_free() && operators_.fault_free() && observed_.rebuilt_at < earliest;
  }

  void fail(std::string kind, std::string property, std::string detail) {
    verdict_.fail({std::move(kind), std::move(property), std::move(detail), scheduler_.now()});
  }

  void pass(Duration time) {
    const Time until = scheduler_.now() + time;
    while (passing() && scheduler_.step(until)) {
      if (recorder_) recorder_->poll(scheduler_.now());
      report_cursor_gap(cursors_.check_stored_cursors());
      if (observed_.queue_max > kQueueMax) {
        fail("bounds", "a node's queue stays short", std::to_string(observed_.queue_max));
      }
      if (!observed_.spinning_node.empty()) {
        fail("bounds", "nobody is woken again and again for nothing", observed_.spinning_node);
      }
      // Anti-entropy repairs this divergence, which would hide its cause.
      const bool sound = nemesis_.corrupted().empty() && nemesis_.hidden_rollbacks() == 0;
      if (!observed_.divergence_notice.empty() && sound) {
        fail("safety", "two states have two vectors", observed_.divergence_notice);
      }
      if (!observed_.rollback_notice.empty() && nemesis_.hidden_rollbacks() == 0) {
        fail("safety", "nobody takes itself for put back who was not", observed_.rollback_notice);
      }
    }
  }

  // Returns the nodes that must agree at the end. Corrupted stores are left out. They are repaired
  // only when a read or a scrub finds the corruption, which may be after the run, and their
  // unreplicated data cannot be repaired.
  [[nodiscard]] std::vector<NodeIndex> healthy_members() const {
    std::vector<NodeIndex> nodes;
    for (NodeIndex node = 0; node < cluster_.size(); ++node) {
      if (nemesis_.broken().contains(node) || nemesis_.corrupted().contains(node)) continue;
      if (!cluster_.placement().is_member(node)) continue;
      nodes.push_back(node);
    }
    CHECK(!nodes.empty());  // Otherwise every check would pass.
    return nodes;
  }

  void finish_traffic() {
    const Time until = scheduler_.now() + kTrafficMax;
    while (passing() && !traffic_.idle() && scheduler_.now() < until) pass(kPoll);
    if (passing() && !traffic_.idle())
      fail("liveness", "every command ends", "some are still open");
  }

  void converge() {
    const Time begin = scheduler_.now();
    const bool slow = nemesis_.hidden_rollbacks() > 0 || scans_slowly(plan_.options);
    while (passing() && !(unlinked(cluster_, healthy_members()).empty() &&
                          equal(cluster_.machines(), healthy_members()))) {
      if (scheduler_.now() - begin > (slow ? kSlowConvergeMax : kConvergeMax)) {
        return fail("liveness", "after healing all peers become equal",
                    differences(cluster_, healthy_members()));
      }
      pass(kPoll);
    }
    converged_after_ = std::max(converged_after_, scheduler_.now() - begin);
  }

  void audit_workloads(void (Workload::*audit)(const HealedCluster&)) {
    for (const auto& workload : workloads_) {
      if (!passing()) return;
      const bool whole = nothing_lost() && operators_.force_removed().empty();
      (*workload.*audit)({healthy_members(), [this](Duration time) { pass(time); }, whole});
    }
  }

  void check_audit_log() {
    const auto wrong = operators_.audit_ledger().check(cluster_.machines(), healthy_members(),
                                                       nemesis_.hidden_rollbacks() == 0);
    if (wrong) fail("safety", "every audited change has one entry on every peer", *wrong);
  }

  // Waits until every channel has one board that matches its document.
  void check_boards() {
    if (plan_.options.slack_calls == 0) return;
    // After a lost disk, a clock years ahead or a message from a removed node, a board may be stale
    // until its channel changes again.
    const bool far = plan_.options.faults.contains(FaultKind::kFarClock);
    ExpectedBoards wanted{
        cluster_.placement().members(), {}, plan_.options.members > 0 ? cluster_.size() : 0U};
    if (!nemesis_.broken().empty()) wanted = {0, channels_after_loss(plan_)};
    const bool known = wanted.channels ? !wanted.channels->empty() && nemesis_.corrupted().empty()
                                       : nothing_lost() && operators_.force_removed().empty();
    if (far || !known) return wait_until_idle();
    const slack::fake::SlackWebApi& slack = cluster_.api().slack();
    const Time begin = scheduler_.now();
    const auto wrong = [&] { return wrong_board(slack, store(healthy_members().front()), wanted); };
    for (std::string found = wrong(); passing() && !found.empty(); found = wrong()) {
      if (scheduler_.now() - begin > kBoardsMax) {
        return fail("liveness", "after healing every channel has its board", found);
      }
      pass(kBoardsPoll);
    }
  }

  // Waits until the stores stop changing, so that no node has calls to Slack left.
  void wait_until_idle() {
    const Time until = scheduler_.now() + kBoardsMax;
    for (std::uint64_t seen = 0; passing() && writes() != seen && scheduler_.now() < until;) {
      seen = writes();
      pass(kBoardsIdleTime);
    }
  }

  // Checks the rules for calls to Slack that hold under any fault.
  void check_calls() {
    cluster_.api().check_rate_limits(plan_.options.length, verdict_);
    const std::string twice = posted_twice(cluster_.api().slack());
    if (!twice.empty() && nothing_lost()) fail("safety", "one cause posts one message", twice);
  }

  [[nodiscard]] std::uint64_t writes() {
    std::uint64_t sum = 0;
    for (const NodeIndex node : healthy_members()) sum += cluster_.machine(node).disk().writes();
    return sum;
  }

  // Checks that the stores stop changing and that links carry only probes.
  void check_quiescence() {
    stop_removed_nodes();
    pass(kSettle + cluster_.size() * kProbedEvery);
    // Those nodes keep retrying.
    if (!nemesis_.broken().empty() || !nemesis_.corrupted().empty()) return;
    std::uint64_t written = 0;
    std::uint64_t sent = 0;
    Time begin{};
    // Each node may still sweep its log and update its incident index, once each.
    std::size_t late_writes = 2 * cluster_.size();
    const auto changed = [&] { return writes() != written && late_writes-- > 0; };
    // Every board shows the latest change of membership, and Slack accepts only a few updates a
    // minute.
    std::uint64_t calls = 0;
    const Time boards_until = scheduler_.now() + kBoardsMax;
    const ApiNetwork& api = cluster_.api();
    const auto still_calling = [&] {
      return api.calls() != calls && scheduler_.now() < boards_until;
    };
    do {
      wait_for_purge();
      begin = scheduler_.now();
      written = writes();
      calls = api.calls();
      sent = cluster_.network().bytes_sent();
      pass(kQuiet);
    } while (passing() && (archive_.cutoff_moved_at() >= begin || still_calling() || changed()));
    if (writes() != written) fail("liveness", "equal peers are quiet", "stores still change");
    const std::uint64_t ends = cluster_.size() * (cluster_.size() - 1);
    const std::uint64_t seconds =
        static_cast<std::uint64_t>(kQuiet / 1s) * std::max<std::uint64_t>(ends, 1);
    const std::uint64_t rate = (cluster_.network().bytes_sent() - sent) / seconds;
    if (rate > kQuietBytesMax) {
      fail("liveness", "equal peers are quiet",
           std::to_string(rate) + " bytes a link's end and second");
    }
  }

  // Waits until all nodes have purged the records below the latest cutoff. It moves once a minute.
  void wait_for_purge() {
    while (passing() && scheduler_.now() - archive_.cutoff_moved_at() < kPurgeWithin) pass(kPoll);
  }

  // Checks that every healthy member reports all the others as alive.
  void check_statuses() {
    const auto wrong = status_checker_.error_after(kStatusCorrectWithin, healthy_members());
    if (wrong && passing()) {
      fail("liveness", "after healing everybody believes everybody alive", *wrong);
    }
    for (const NodeIndex node : healthy_members())
      faulty_peers_.check(store(node), status_checker_.last_status(node));
  }

  // Checks that a node that was removed while offline learns of it.
  void check_removed() {
    const auto still_ready =
        status_checker_.removed_but_ready_after(kRemovalNoticedWithin, [this](NodeIndex node) {
          return cluster_.placement().role(node) == MachineRole::kRemoved &&
                 operator_checker_.removal_is_stored(node);
        });
    if (still_ready && passing())
      fail("liveness", "who was removed sends people elsewhere", *still_ready);
  }

  void check_node(NodeIndex node) {
    if (nemesis_.corrupted().contains(node)) return;
    oracle_.check_store(scheduler_.now(), node, view_of(store(node)), observed_.replicas);
    for (const auto& workload : workloads_) workload->check_peer(node);
    report_cursor_gap(cursors_.lacking(node, check_random_.below(cluster_.size())));
  }

  void report_cursor_gap(const std::optional<std::string>& lacking) {
    if (lacking) fail("safety", "a cursor vouches for what is there", *lacking);
  }

  // Checks the cursors for permanently broken nodes, whose data cannot be requested again.
  void check_cursors() {
    for (const NodeIndex holder : healthy_members()) {
      for (const NodeIndex gone : nemesis_.broken()) {
        if (passing()) report_cursor_gap(cursors_.lacking(holder, gone));
      }
    }
  }

  // Returns `read` of the node's store, or an empty result if a corrupted store cannot be opened.
  template <class Seen>
  [[nodiscard]] Seen readable(NodeIndex node, Seen (*read)(node::Store& store)) {
    try {
      return read(store(node));
    } catch (const std::runtime_error&) {
      if (passing() && !nemesis_.corrupted().contains(node)) throw;
      return {};
    }
  }

  void on_loss(NodeIndex node) {
    if (nemesis_.hidden_rollbacks() > 0) oracle_.dots_reused();
    std::vector<Outline> others = operators_.files_to_import();
    for (NodeIndex other = 0; other < cluster_.size(); ++other) {
      if (other != node && nemesis_.retains_data(other))
        others.push_back(readable(other, outline_of));
    }
    const StoreView view = readable(node, view_of);
    oracle_.lost(view, others);
    for (const auto& workload : workloads_) workload->lost(node, view, others);
  }

  void check_all() {
    std::optional<StoreView> first;
    std::optional<std::uint64_t> first_rows;
    VisibleValues shown;
    std::vector<StoreView> rest;
    for (NodeIndex node = 0; node < cluster_.size() && passing(); ++node) {
      check_bytes(node);
      const bool broken = nemesis_.broken().contains(node);
      const bool corrupted = nemesis_.corrupted().contains(node);
      // It may hold unreplicated changes.
      if (corrupted && broken) rest.push_back(readable(node, view_of));
      if (corrupted) continue;
      if (!broken && !cluster_.placement().is_member(node)) continue;
      const auto rows = rows_hash(store(node));
      // Equal to a store that was checked.
      if (!broken && first && rows && rows == first_rows) continue;
      StoreView view = view_of(store(node));
      if (!view.corruption.empty()) fail("safety", "stores stay sound", view.corruption);
      if (!broken && first) {
        if (view == *first) continue;
        return fail("safety", "equal digests mean equal stores",
                    letter_of(node) + (": " + first_difference(*first, view)));
      }
      oracle_.check_store(scheduler_.now(), node, view, observed_.replicas);
      if (broken) {
        rest.push_back(std::move(view));
      } else {
        first = std::move(view);
        first_rows = rows;
        shown = visible_values(store(node));
      }
    }
    if (first && passing() && plan_.options.retention > 0us) {
      archive_.check_kept(*first, cluster_.machines(), healthy_members(), nothing_lost());
    }
    if (first && passing()) {
      const StoreView known = archive_.with_purged(std::move(*first));
      oracle_.check_converged(scheduler_.now(), known, shown, rest);
    }
  }

  // Whether no disk was lost or corrupted and no node is permanently broken.
  [[nodiscard]] bool nothing_lost() const {
    if (!nemesis_.broken().empty() || !nemesis_.corrupted().empty()) return false;
    for (NodeIndex node = 0; node < cluster_.size(); ++node) {
      if (cluster_.machine(node).store_generation() > 0) return false;
    }
    return true;
  }

  void check_bytes(NodeIndex node) {
    const auto beats = std::ranges::count(plan_.paging, PagingAction::kBeat, &PagingStep::action);
    const auto changes = plan_.commands.size() + plan_.personas.size() + plan_.incidents.size() +
                         plan_.alerts.size() + plan_.paging.size() -
                         static_cast<std::size_t>(beats);
    if (cluster_.machine(node).disk().bytes() <= kBytesFixed + kBytesPerChange * changes) return;
    fail("bounds", "stores grow with what they hold",
         std::to_string(cluster_.machine(node).disk().bytes()) + " bytes on " + letter_of(node));
  }

  void add_contents() {
    trace_.set_diagram(nullptr);  // The diagram must not show store rows as events.
    for (NodeIndex node = 0; node < cluster_.size(); ++node) {
      for (const auto& [key, value] : readable(node, rows_of)) {
        trace_.add(scheduler_.now(), node, key, value);
      }
    }
  }

  Report report() {
    add_contents();
    Report report;
    report.seed = plan_.options.seed;
    report.failure = verdict_.failure();
    report.digest = trace_.digest();
    report.steps = trace_.steps();
    report.digests = trace_.digests();
    report.description = trace_.description();
    report.length = scheduler_.now();
    report.nodes = cluster_.size();
    report.commands = plan_.commands.size();
    report.answered = traffic_.answered();
    report.unanswered = traffic_.unanswered();
    report.acknowledged = oracle_.acknowledged();
    report.faults = nemesis_.injected();
    report.events = scheduler_.ran();
    report.batches = observed_.batches;
    report.bytes_sent = cluster_.network().bytes_sent();
    report.queue_max = observed_.queue_max;
    report.converged_after = converged_after_;
    report.coverage = coverage_;
    if (report.failure) report.notices.assign(observed_.notices.begin(), observed_.notices.end());
    return report;
  }

  const Plan& plan_;
  Scheduler scheduler_;
  Trace trace_;
  Coverage coverage_;
  Verdict verdict_;
  Archive archive_;
  Cluster cluster_;
  const Observations& observed_ = cluster_.observations();
  Oracle oracle_;
  Traffic traffic_;
  Nemesis nemesis_;
  OperatorChecker operator_checker_;
  Operators operators_;
  CursorChecker cursors_;
  StatusChecker status_checker_;
  FaultyPeers faulty_peers_;
  std::vector<std::unique_ptr<Workload>> workloads_;
  RandomStream check_random_;
  std::optional<DiagramRecorder> recorder_;
  Duration converged_after_{};
};

}  // namespace

Report run(const Plan& plan, const RunSettings& settings) {
  clear_shared_secret_cache();
  clear_signature_cache();
  return Runner(plan, settings).run();
}

}  // namespace simulation
