#include "simulation/run/run.h"

#include <algorithm>
#include <memory>
#include <set>
#include <stdexcept>

#include "simulation/check/archive.h"
#include "simulation/check/boards.h"
#include "simulation/check/bounds.h"
#include "simulation/check/oracle.h"
#include "simulation/check/status_checker.h"
#include "simulation/core/shared_secret_cache.h"
#include "simulation/core/signature_cache.h"
#include "simulation/nemesis/nemesis.h"
#include "simulation/operators/operators.h"
#include "simulation/paging/arrivals.h"
#include "simulation/replication/cursor_checker.h"
#include "simulation/replication/process_checker.h"
#include "simulation/replication/recovery_checker.h"
#include "simulation/run/diagram_recorder.h"
#include "simulation/run/faulty_peers.h"
#include "simulation/run/run_settings.h"
#include "simulation/run/traffic.h"
#include "simulation/run/workload.h"

namespace simulation {
namespace {

Time last_duplicate_of(const Plan& plan) {
  Time last{};
  for (const Command& command : plan.commands) {
    for (const Delivery& duplicate : command.duplicates) {
      last = std::max(last, command.at + duplicate.after);
    }
  }
  return last;
}

class Runner {
 public:
  Runner(const Plan& plan, const RunSettings& settings, MakeWorkloads workloads)
      : plan_(plan),
        trace_(trace_of(settings)),
        archive_(scheduler_, coverage_, verdict_, plan.options.retention),
        cluster_(plan.options, scheduler_, trace_, coverage_,
                 storage_of(plan.options, settings, archive_)),
        acknowledgements_(cluster_, losses_, scheduler_, coverage_, verdict_),
        oracle_(plan_, coverage_, verdict_, losses_.documents()),
        traffic_(plan_, cluster_, scheduler_, coverage_, oracle_, acknowledgements_, losses_,
                 [this] { return fault_free(kRelinkedWithin); }),
        nemesis_(plan.options, cluster_, scheduler_, coverage_, nemesis_hooks()),
        operator_checker_(cluster_, scheduler_, coverage_, verdict_),
        admin_(cluster_, scheduler_),
        operators_(plan_, cluster_, scheduler_, coverage_, operator_checker_, admin_,
                   operator_hooks()),
        cursors_(plan.options.seed, cluster_.machines(), archive_, losses_, coverage_),
        processes_(cluster_, nemesis_, losses_, coverage_, verdict_),
        recovery_({cluster_, nemesis_, losses_, acknowledgements_, archive_, scheduler_, coverage_,
                   verdict_, [this](Duration time) { pass(time); }}),
        status_checker_(cluster_.machines(), plan.options,
                        [this](Duration time) { return pass(time), passing(); }),
        faulty_peers_(plan, scheduler_, coverage_, verdict_),
        workloads_(workloads({plan, cluster_, scheduler_, coverage_, verdict_, admin_, oracle_,
                              [this] { return fault_free(Nemesis::kRecoveryTime); },
                              [this](Duration time) { pass(time); }, settings.diagram})),
        check_random_(plan.options.seed, "looks") {
    for (NodeIndex node = 0; node < cluster_.size(); ++node) {
      archive_.add_node(cluster_.machine(node).disk());
    }
    cluster_.network().set_interceptor(faulty_peers_);
    if (settings.diagram != nullptr) recorder_.emplace(*settings.diagram, cluster_);
    traffic_.set_diagram(settings.diagram);
  }

  Report run() {
    try {
      play();
    } catch (const std::runtime_error& error) {  // Thrown for an unreadable store.
      fail(Check::kStoreIsReadable, error.what());
    }
    processes_.finish();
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
    if (recorder_) recorder_->poll(scheduler_.now());
    traffic_.expedite();
    operators_.expedite();
    if (passing()) finish_operator_steps();
    if (passing()) finish_traffic();
    if (passing()) converge_after_healing();
    for (const NodeIndex node : operators_.abandoned_stores()) on_loss(node);
    if (passing()) note_broken_stores();
    if (passing()) check_removed();
    audit_workloads(&Workload::audit);
    if (passing()) check_boards();
    if (passing()) recovery_.converge();
    if (passing()) stop_removed_nodes();
    if (passing()) recovery_.check_quiescence();
    if (passing()) check_statuses();
    if (passing() && plan_.options.members > 0) inspect();
    if (passing()) recovery_.wait_for_purge();
    audit_workloads(&Workload::audit_after_expiry);
    if (passing()) check_cursors();
    // A late answer from Slack may have caused a change that is still replicating.
    if (passing()) recovery_.converge();
    if (passing()) check_all();
    if (passing()) check_audit_log();
    if (passing()) check_calls();
  }

  Nemesis::Hooks nemesis_hooks() {
    return {[this](NodeIndex node) { on_loss(node); },
            [this](NodeIndex node, crdt::BytesView row) { losses_.row_corrupted(node, row); },
            [this](NodeIndex node, const Outline& before) {
              losses_.hidden_rollback(node, cluster_.machine(node), before);
            }};
  }

  OperatorHooks operator_hooks() {
    return {[this](NodeIndex node) { on_loss(node); },
            [this](NodeIndex joiner, NodeIndex sponsor) { nemesis_.on_join_step(joiner, sponsor); },
            [this](const std::string& channel) { oracle_.channel_forgotten(channel); },
            [this](char suffix) { oracle_.suffix_shared(suffix); }};
  }

  // Unanswered alerts keep paging until their workload has been audited.
  void converge_after_healing() {
    if (plan_.options.pages == 0) return recovery_.converge();
    Arrivals arrivals(cluster_.machines());
    std::vector<StoreMark> marks;
    for (const NodeIndex node : healthy_members()) marks.push_back(arrivals.mark(node));
    recovery_.converge([&] {
      return std::ranges::all_of(healthy_members(), [&](NodeIndex node) {
        const Holdings held = arrivals.holdings(node);
        return std::ranges::all_of(marks, [&](const StoreMark& mark) { return held.has(mark); });
      });
    });
  }

  void finish_operator_steps() {
    const Time until = scheduler_.now() + kOperatorStepsMax;
    while (passing() && !operators_.idle() && scheduler_.now() < until) pass(kPoll);
    coverage_.ran(Check::kOperationsComplete, plan_.operator_steps.size());
    if (!passing() || operators_.idle()) return;
    fail(Check::kOperationsComplete, operators_.unfinished_steps());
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

  // Clock drift alone can make a node replace its Replica. ProcessChecker limits how often.
  [[nodiscard]] bool fault_free(Duration after_rebuild) const {
    const auto& rebuilds = observed_.rebuilds;
    return nemesis_.fault_free() && operators_.fault_free() &&
           (rebuilds.empty() || rebuilds.back().second + after_rebuild < scheduler_.now());
  }

  [[nodiscard]] std::vector<NodeIndex> healthy_members() const {
    return recovery_.healthy_members();
  }

  void fail(Check check, std::string detail) {
    verdict_.fail({check, std::move(detail), scheduler_.now()});
  }

  void pass(Duration time) {
    const Time until = scheduler_.now() + time;
    while (passing() && scheduler_.step(until)) {
      if (recorder_) recorder_->poll(scheduler_.now());
      losses_.poll();
      report_cursor_gap(cursors_.check_stored_cursors());
      processes_.poll(scheduler_.now());
    }
  }

  void finish_traffic() {
    // A shrunk or edited plan may end long before a duplicate is delivered.
    const Time until = std::max(scheduler_.now(), last_duplicate_of(plan_)) + kTrafficMax;
    while (passing() && !traffic_.idle() && scheduler_.now() < until) pass(kPoll);
    coverage_.ran(Check::kCommandsEnd, plan_.commands.size());
    if (passing() && !traffic_.idle()) fail(Check::kCommandsEnd, "some are still open");
  }

  void audit_workloads(void (Workload::*audit)(const HealedCluster&)) {
    for (const auto& workload : workloads_) {
      if (!passing()) return;
      (*workload.*
       audit)({healthy_members(), [this](Duration time) { pass(time); }, losses_.documents()});
    }
  }

  void check_audit_log() {
    const auto wrong =
        admin_.audit_ledger().check(cluster_.machines(), healthy_members(), !losses_.has_fork());
    if (losses_.has_fork()) {
      coverage_.excused(Check::kAuditLogIsComplete);
    } else {
      coverage_.ran(Check::kAuditLogIsComplete, admin_.audit_ledger().size());
    }
    if (wrong) fail(Check::kAuditLogIsComplete, *wrong);
  }

  // Waits until every channel has one board that matches its document.
  void check_boards() {
    if (plan_.options.slack_calls == 0) return;
    ExpectedBoards wanted{
        cluster_.placement().members(), {}, plan_.options.members > 0 ? cluster_.size() : 0U};
    if (!nemesis_.broken().empty()) wanted = {0, channels_after_loss(plan_)};
    const Time begin = scheduler_.now();
    while (passing()) {
      Coverage counted;
      const std::string wrong =
          wrong_board(cluster_.api().slack(), store(healthy_members().front()), wanted,
                      losses_.documents(), counted);
      if (wrong.empty()) {
        coverage_.add(counted);
        // The boards that were excused may still be changing.
        if (counted.count(Check::kBoardsAreCurrent).excused > 0) recovery_.wait_until_idle();
        return;
      }
      if (scheduler_.now() - begin > kBoardsMax) return fail(Check::kBoardsAreCurrent, wrong);
      pass(kBoardsPoll);
    }
  }

  // Checks the rules for calls to Slack that hold under any fault.
  void check_calls() {
    cluster_.api().check_rate_limits(plan_.options.length, verdict_);
    const std::string twice = posted_twice(cluster_.api().slack(), losses_.documents(), coverage_);
    if (!twice.empty()) fail(Check::kMessageIsPostedOnce, twice);
  }

  // Checks that every healthy member reports all the others as alive.
  void check_statuses() {
    const auto wrong = status_checker_.error_after(kStatusCorrectWithin, healthy_members());
    for (std::size_t i = 0; i < healthy_members().size(); ++i) {
      coverage_.ran_unless(probes_are_late(plan_.options), Check::kPeersSeeEachOtherAlive);
    }
    if (wrong && passing()) {
      fail(Check::kPeersSeeEachOtherAlive, *wrong);
    }
    for (const NodeIndex node : healthy_members())
      faulty_peers_.check(store(node), status_checker_.last_status(node));
  }

  // Checks that a node that was removed while offline learns of it.
  void check_removed() {
    std::set<NodeIndex> removed;
    const auto still_ready =
        status_checker_.removed_but_ready_after(kRemovalNoticedWithin, [&](NodeIndex node) {
          if (cluster_.placement().role(node) != MachineRole::kRemoved) return false;
          if (!operator_checker_.removal_is_stored(node)) return false;
          removed.insert(node);
          return true;
        });
    coverage_.ran(Check::kRemovedPeerIsNotReady, removed.size());
    if (still_ready && passing()) fail(Check::kRemovedPeerIsNotReady, *still_ready);
  }

  void check_node(NodeIndex node) {
    if (nemesis_.corrupted().contains(node)) return;
    oracle_.check_store(scheduler_.now(), node, view_of(store(node)), observed_.replicas);
    for (const auto& workload : workloads_) workload->check_peer(node);
    report_cursor_gap(cursors_.lacking(node, check_random_.below(cluster_.size())));
  }

  void report_cursor_gap(const std::optional<std::string>& lacking) {
    if (lacking) fail(Check::kCursorIsCovered, *lacking);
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
    std::vector<Outline> others = operators_.files_to_import();
    for (NodeIndex other = 0; other < cluster_.size(); ++other) {
      if (other != node && nemesis_.retains_data(other))
        others.push_back(readable(other, outline_of));
    }
    const StoreView view = readable(node, view_of);
    losses_.store_lost(view, others);
    oracle_.lost(view, others);
    for (const auto& workload : workloads_) workload->lost(node, view, others);
  }

  // What only a permanently broken node has is lost to the others.
  void note_broken_stores() {
    for (const NodeIndex node : nemesis_.broken()) {
      losses_.store_lost(readable(node, view_of), {outline_of(store(healthy_members().front()))});
    }
  }

  void check_kinds(const StoreView& view) {
    coverage_.ran(Check::kDocumentKindIsDeclared);
    const std::string key = undeclared_document(view);
    if (!key.empty() && passing()) fail(Check::kDocumentKindIsDeclared, key);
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
      for (const Check check : {Check::kStoreIsReadable, Check::kStoreIsIntact}) {
        corrupted ? coverage_.excused(check) : coverage_.ran(check);
      }
      if (corrupted) continue;
      if (!broken && !cluster_.placement().is_member(node)) continue;
      const auto rows = rows_hash(store(node));
      if (!broken && first) coverage_.ran(Check::kEqualDigestsHaveEqualStores);
      // Equal to a store that was checked.
      if (!broken && first && rows && rows == first_rows) continue;
      StoreView view = view_of(store(node));
      if (!view.corruption.empty()) fail(Check::kStoreIsIntact, view.corruption);
      if (!broken && first) {
        if (view == *first) continue;
        return fail(Check::kEqualDigestsHaveEqualStores,
                    letter_of(node) + (": " + first_difference(*first, view)));
      }
      oracle_.check_store(scheduler_.now(), node, view, observed_.replicas);
      check_kinds(view);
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
    auto changes = plan_.commands.size() + plan_.personas.size() + plan_.incidents.size() +
                   plan_.alerts.size();
    for (const PagingStep& step : plan_.paging) {
      if (step.action != PagingAction::kBeat) changes += step.hosts;
    }
    coverage_.ran(Check::kStoreSizeIsBounded);
    if (cluster_.machine(node).disk().bytes() <= kBytesFixed + kBytesPerChange * changes) return;
    fail(Check::kStoreSizeIsBounded,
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
    report.commands = command_count(plan_);
    report.answered = traffic_.answered();
    report.unanswered = traffic_.unanswered();
    report.acknowledged = oracle_.acknowledged();
    for (const auto& workload : workloads_) report.acknowledged += workload->acknowledged();
    report.faults = nemesis_.injected();
    report.events = scheduler_.ran();
    report.batches = observed_.batches;
    report.bytes_sent = cluster_.network().bytes_sent();
    report.queue_max = observed_.queue_max;
    report.converged_after = recovery_.longest_convergence();
    report.coverage = coverage_;
    for (const auto& workload : workloads_) workload->report(report.alerts);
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
  LossTracker losses_;
  AcknowledgementChecker acknowledgements_;
  Oracle oracle_;
  Traffic traffic_;
  Nemesis nemesis_;
  OperatorChecker operator_checker_;
  AdminClient admin_;
  Operators operators_;
  CursorChecker cursors_;
  ProcessChecker processes_;
  RecoveryChecker recovery_;
  StatusChecker status_checker_;
  FaultyPeers faulty_peers_;
  Workloads workloads_;
  RandomStream check_random_;
  std::optional<DiagramRecorder> recorder_;
};

}  // namespace

Report run(const Plan& plan, const RunSettings& settings, MakeWorkloads workloads) {
  clear_shared_secret_cache();
  clear_signature_cache();
  return Runner(plan, settings, workloads).run();
}

}  // namespace simulation
