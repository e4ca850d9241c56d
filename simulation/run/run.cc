#include "simulation/run/run.h"

#include <algorithm>
#include <memory>
#include <set>
#include <stdexcept>

#include "crdt/base/check.h"
#include "simulation/check/archive.h"
#include "simulation/check/beliefs.h"
#include "simulation/check/boards.h"
#include "simulation/check/bounds.h"
#include "simulation/check/cursor_watch.h"
#include "simulation/check/equality.h"
#include "simulation/check/oracle.h"
#include "simulation/cluster/checked_signatures.h"
#include "simulation/cluster/nemesis.h"
#include "simulation/cluster/shared_secrets.h"
#include "simulation/operators/operators.h"
#include "simulation/run/diagram_watch.h"
#include "simulation/run/equipment.h"
#include "simulation/run/liars.h"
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
        traffic_(plan_, cluster_, scheduler_, coverage_, oracle_, [this] { return calm(); }),
        nemesis_(plan.options, cluster_, scheduler_, coverage_,
                 [this](NodeIndex node) { on_loss(node); }),
        gatekeeper_(cluster_, scheduler_, coverage_, verdict_),
        operators_(plan_, cluster_, scheduler_, coverage_, gatekeeper_, hooks()),
        cursors_(plan.options.seed, cluster_, archive_, nemesis_),
        beliefs_(cluster_, [this](Duration time) { return pass(time), good(); }),
        liars_(plan, scheduler_, coverage_, verdict_),
        workloads_(
            make_workloads({plan, cluster_, scheduler_, coverage_, verdict_, operators_, oracle_,
                            [this] { return calm(); }, [this](Duration time) { pass(time); }})),
        looks_(plan.options.seed, "looks") {
    for (NodeIndex node = 0; node < cluster_.size(); ++node) {
      archive_.add_node(cluster_.disk(node));
    }
    cluster_.network().lead_through(settings.middle != nullptr ? *settings.middle : liars_);
    if (settings.diagram != nullptr) watch_.emplace(*settings.diagram, cluster_);
  }

  Report run() {
    try {
      play();
    } catch (const std::runtime_error& error) {  // Of a store that nobody can read.
      fail("safety", "stores stay readable", error.what());
    }
    if (watch_) watch_->finish(scheduler_.now());
    return report();
  }

 private:
  void play() {
    traffic_.schedule();
    nemesis_.schedule(plan_.faults);
    operators_.schedule();
    for (const auto& workload : workloads_) workload->schedule();
    if (plan_.options.members > 0) gatekeeper_.schedule();
    for (Time at = kCheckEvery; at < plan_.options.length; at += kCheckEvery) {
      scheduler_.at(at, [this] { look(looks_.below(cluster_.size())); });
    }
    pass(plan_.options.length);
    nemesis_.heal();
    traffic_.hurry();
    operators_.hurry();
    if (good()) finish_orders();
    if (good()) finish_traffic();
    if (good()) converge();
    for (const NodeIndex node : operators_.forced_out()) on_loss(node);
    if (good()) check_removed();
    audit_workloads(&Workload::audit);
    if (good()) show_boards();
    if (good()) converge();
    if (good()) be_quiet();
    if (good()) check_beliefs();
    if (good() && plan_.options.members > 0) inspect();
    if (good()) rest_from_moves();
    audit_workloads(&Workload::audit_after_expiry);
    if (good()) check_cursors();
    if (good()) converge();  // Slack may have answered a node just now, which is then on its way.
    if (good()) check_all();
    if (good()) check_audit_log();
    if (good()) check_calls();
  }

  Operators::Hooks hooks() {
    return {[this](NodeIndex node) { on_loss(node); },
            [this](NodeIndex joiner, NodeIndex sponsor) { nemesis_.on_join_step(joiner, sponsor); },
            [this](const std::string& channel) { oracle_.forgotten(channel); },
            [this] { oracle_.letter_shared(); }};
  }

  void finish_orders() {
    const Time until = scheduler_.now() + kOrdersMax;
    while (good() && !operators_.idle() && scheduler_.now() < until) pass(kPoll);
    if (!good() || operators_.idle()) return;
    fail("liveness", "after healing every order is carried out", operators_.open_orders());
  }

  // Whoever was removed has been refused for long enough: its machine is switched off.
  void switch_off() {
    for (NodeIndex node = 0; node < cluster_.size(); ++node) {
      if (cluster_.place(node) == Place::kLeft) cluster_.retire(node);
    }
  }

  void inspect() {
    operators_.inspect(core());
    pass(kInspected);
  }

  [[nodiscard]] bool good() const { return !verdict_.failure(); }

  // Clock drift alone can make a node suspect a VM rollback and replace its Replica.
  [[nodiscard]] bool calm() const {
    const Time earliest = scheduler_.now() - Nemesis::kRecoversIn;
    return nemesis_.calm() && operators_.calm() && cluster_.rebuilt_at() < earliest;
  }

  void fail(std::string kind, std::string property, std::string detail) {
    verdict_.fail({std::move(kind), std::move(property), std::move(detail), scheduler_.now()});
  }

  void pass(Duration time) {
    const Time until = scheduler_.now() + time;
    while (good() && scheduler_.step(until)) {
      if (watch_) watch_->look(scheduler_.now());
      vouch(cursors_.lacking_of_stored());
      if (cluster_.queue_max() > kQueueMax) {
        fail("bounds", "a node's queue stays short", std::to_string(cluster_.queue_max()));
      }
      if (!cluster_.restless().empty()) {
        fail("bounds", "nobody is woken again and again for nothing", cluster_.restless());
      }
      // A comparison heals it, and so hides whatever made it.
      const bool sound = nemesis_.damaged().empty() && nemesis_.hidden_rollbacks() == 0;
      if (!cluster_.united().empty() && sound) {
        fail("safety", "two states have two vectors", cluster_.united());
      }
      if (!cluster_.went_back().empty() && nemesis_.hidden_rollbacks() == 0) {
        fail("safety", "nobody takes itself for put back who was not", cluster_.went_back());
      }
    }
  }

  // Who must agree in the end. A store with altered values is left out: peers heal it as soon as it
  // is read or walked over, which may be after the run, and what it held alone nobody can heal.
  [[nodiscard]] std::vector<NodeIndex> core() const {
    std::vector<NodeIndex> nodes;
    for (NodeIndex node = 0; node < cluster_.size(); ++node) {
      if (nemesis_.broken().contains(node) || nemesis_.damaged().contains(node)) continue;
      if (!cluster_.belongs(node)) continue;
      nodes.push_back(node);
    }
    CHECK(!nodes.empty());  // Else anything would pass.
    return nodes;
  }

  void finish_traffic() {
    const Time until = scheduler_.now() + kTrafficMax;
    while (good() && !traffic_.idle() && scheduler_.now() < until) pass(kPoll);
    if (good() && !traffic_.idle()) fail("liveness", "every command ends", "some are still open");
  }

  void converge() {
    const Time begin = scheduler_.now();
    const bool slow = nemesis_.hidden_rollbacks() > 0 || scans_slowly(plan_.options);
    while (good() && !(unlinked(cluster_, core()).empty() && equal(cluster_, core()))) {
      if (scheduler_.now() - begin > (slow ? kHealMax : kConvergeMax)) {
        return fail("liveness", "after healing all peers become equal",
                    differences(cluster_, core()));
      }
      pass(kPoll);
    }
    converged_after_ = std::max(converged_after_, scheduler_.now() - begin);
  }

  void audit_workloads(void (Workload::*audit)(const HealedCluster&)) {
    for (const auto& workload : workloads_) {
      if (!good()) return;
      const bool whole = nothing_lost() && operators_.forced_out().empty();
      (*workload.*audit)({core(), [this](Duration time) { pass(time); }, whole});
    }
  }

  void check_audit_log() {
    const auto wrong =
        operators_.audit_ledger().check(cluster_, core(), nemesis_.hidden_rollbacks() == 0);
    if (wrong) fail("safety", "every audited change has one entry on every peer", *wrong);
  }

  // Every channel soon shows what its document says, in one message.
  void show_boards() {
    if (plan_.options.slack_calls == 0) return;
    // After a lost disk, a clock years ahead or a word of who was removed a board may be behind,
    // until its channel changes again.
    const bool far = plan_.options.faults.contains(FaultKind::kFarClock);
    BoardsWanted wanted{cluster_.members(), {}, plan_.options.members > 0 ? cluster_.size() : 0U};
    if (!nemesis_.broken().empty()) wanted = {0, channels_after_loss(plan_)};
    const bool known = wanted.channels ? !wanted.channels->empty() && nemesis_.damaged().empty()
                                       : nothing_lost() && operators_.forced_out().empty();
    if (far || !known) return rest();
    const slack::fake::SlackWebApi& slack = cluster_.api().slack();
    const Time begin = scheduler_.now();
    const auto wrong = [&] { return wrong_board(slack, cluster_.store(core().front()), wanted); };
    for (std::string found = wrong(); good() && !found.empty(); found = wrong()) {
      if (scheduler_.now() - begin > kBoardsMax) {
        return fail("liveness", "after healing every channel has its board", found);
      }
      pass(kBoardsPoll);
    }
  }

  // Until nobody has anything left to tell Slack.
  void rest() {
    const Time until = scheduler_.now() + kBoardsMax;
    for (std::uint64_t seen = 0; good() && writes() != seen && scheduler_.now() < until;) {
      seen = writes();
      pass(kBoardsRest);
    }
  }

  // What may never happen, whatever Slack does.
  void check_calls() {
    cluster_.api().check_manners(plan_.options.length, verdict_);
    const std::string twice = posted_twice(cluster_.api().slack());
    if (!twice.empty() && nothing_lost()) fail("safety", "one cause posts one message", twice);
  }

  [[nodiscard]] std::uint64_t writes() {
    std::uint64_t sum = 0;
    for (const NodeIndex node : core()) sum += cluster_.disk(node).writes();
    return sum;
  }

  // Nothing is left to say: stores rest, and links carry no more than that they live.
  void be_quiet() {
    switch_off();
    pass(kSettle + cluster_.size() * kProbedEvery);
    if (!nemesis_.broken().empty() || !nemesis_.damaged().empty()) return;  // Those go on trying.
    std::uint64_t written = 0;
    std::uint64_t sent = 0;
    Time begin{};
    // Each node may still sweep its log and update its incident index, once each.
    std::size_t late_writes = 2 * cluster_.size();
    const auto changed = [&] { return writes() != written && late_writes-- > 0; };
    // Who left last stands on every board, and Slack takes a few a minute.
    std::uint64_t calls = 0;
    const Time boards_until = scheduler_.now() + kBoardsMax;
    const ApiNetwork& api = cluster_.api();
    const auto tells = [&] { return api.calls() != calls && scheduler_.now() < boards_until; };
    do {
      rest_from_moves();
      begin = scheduler_.now();
      written = writes();
      calls = api.calls();
      sent = cluster_.network().bytes_sent();
      pass(kQuiet);
    } while (good() && (archive_.moved_at() >= begin || tells() || changed()));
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

  // Until all have erased what the horizon hid when it last moved. It moves once a minute.
  void rest_from_moves() {
    while (good() && scheduler_.now() - archive_.moved_at() < kErased) pass(kPoll);
  }

  // Everybody in the core knows of everybody in it that it is alive, and tells operators so.
  void check_beliefs() {
    const auto wrong = beliefs_.wrong_after(kBelieveMax, core());
    if (wrong && good()) {
      fail("liveness", "after healing everybody believes everybody alive", *wrong);
    }
    for (const NodeIndex node : core()) liars_.check(cluster_.store(node), beliefs_.said_by(node));
  }

  // Whoever was removed while it was away hears of it.
  void check_removed() {
    const auto unaware = beliefs_.unaware_after(kToldMax, [this](NodeIndex node) {
      return cluster_.place(node) == Place::kLeft && gatekeeper_.knows_removed(node);
    });
    if (unaware && good()) fail("liveness", "who was removed sends people elsewhere", *unaware);
  }

  void look(NodeIndex node) {
    if (nemesis_.damaged().contains(node)) return;
    oracle_.check_store(scheduler_.now(), node, view_of(cluster_.store(node)), cluster_.replicas());
    for (const auto& workload : workloads_) workload->check_peer(node);
    vouch(cursors_.lacking(node, looks_.below(cluster_.size())));
  }

  void vouch(const std::optional<std::string>& lacking) {
    if (lacking) fail("safety", "a cursor vouches for what is there", *lacking);
  }

  // Of those that are gone for good: nobody can ask them again.
  void check_cursors() {
    for (const NodeIndex holder : core()) {
      for (const NodeIndex gone : nemesis_.broken()) {
        if (good()) vouch(cursors_.lacking(holder, gone));
      }
    }
  }

  // Nothing, where a damaged store cannot even be opened.
  template <class Seen>
  [[nodiscard]] Seen readable(NodeIndex node, Seen (*read)(node::Store& store)) {
    try {
      return read(cluster_.store(node));
    } catch (const std::runtime_error&) {
      if (good() && !nemesis_.damaged().contains(node)) throw;
      return {};
    }
  }

  void on_loss(NodeIndex node) {
    if (nemesis_.hidden_rollbacks() > 0) oracle_.reminted();
    std::vector<Outline> others = operators_.files_to_import();
    for (NodeIndex other = 0; other < cluster_.size(); ++other) {
      if (other != node && nemesis_.keeps(other)) others.push_back(readable(other, outline_of));
    }
    const StoreView view = readable(node, view_of);
    oracle_.lost(view, others);
    for (const auto& workload : workloads_) workload->lost(node, view, others);
  }

  void check_all() {
    std::optional<StoreView> first;
    std::optional<std::uint64_t> first_rows;
    Shown shown;
    std::vector<StoreView> rest;
    for (NodeIndex node = 0; node < cluster_.size() && good(); ++node) {
      check_bytes(node);
      const bool broken = nemesis_.broken().contains(node);
      const bool damaged = nemesis_.damaged().contains(node);
      if (damaged && broken) rest.push_back(readable(node, view_of));  // What it did alone.
      if (damaged) continue;
      if (!broken && !cluster_.belongs(node)) continue;
      const auto rows = rows_hash(cluster_.store(node));
      if (!broken && first && rows && rows == first_rows) continue;  // What was checked already.
      StoreView view = view_of(cluster_.store(node));
      if (!view.damage.empty()) fail("safety", "stores stay sound", view.damage);
      if (!broken && first) {
        if (view == *first) continue;
        return fail("safety", "equal digests mean equal stores",
                    letter_of(node) + (": " + first_difference(*first, view)));
      }
      oracle_.check_store(scheduler_.now(), node, view, cluster_.replicas());
      if (broken) {
        rest.push_back(std::move(view));
      } else {
        first = std::move(view);
        first_rows = rows;
        shown = shown_in(cluster_.store(node));
      }
    }
    if (first && good() && plan_.options.keep > 0us) {
      archive_.check_kept(*first, cluster_, core(), nothing_lost());
    }
    if (first && good()) {
      const StoreView known = archive_.with_forgotten(std::move(*first));
      oracle_.check_converged(scheduler_.now(), known, shown, rest);
    }
  }

  // No disk was lost, and nobody has for ever what others lack.
  [[nodiscard]] bool nothing_lost() const {
    if (!nemesis_.broken().empty() || !nemesis_.damaged().empty()) return false;
    for (NodeIndex node = 0; node < cluster_.size(); ++node) {
      if (cluster_.incarnation(node) > 0) return false;
    }
    return true;
  }

  void check_bytes(NodeIndex node) {
    const auto beats = std::ranges::count(plan_.paging, PagingAction::kBeat, &PagingStep::action);
    const auto changes = plan_.commands.size() + plan_.personas.size() + plan_.incidents.size() +
                         plan_.alerts.size() + plan_.paging.size() -
                         static_cast<std::size_t>(beats);
    if (cluster_.disk(node).bytes() <= kBytesFixed + kBytesPerChange * changes) return;
    fail("bounds", "stores grow with what they hold",
         std::to_string(cluster_.disk(node).bytes()) + " bytes on " + letter_of(node));
  }

  void add_contents() {
    trace_.draw(nullptr);  // Rows of stores are no steps.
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
    report.digests = trace_.kept();
    report.description = trace_.description();
    report.length = scheduler_.now();
    report.nodes = cluster_.size();
    report.commands = plan_.commands.size();
    report.answered = traffic_.answered();
    report.unanswered = traffic_.unanswered();
    report.acknowledged = oracle_.acknowledged();
    report.faults = nemesis_.injected();
    report.events = scheduler_.ran();
    report.batches = cluster_.batches();
    report.bytes_sent = cluster_.network().bytes_sent();
    report.queue_max = cluster_.queue_max();
    report.converged_after = converged_after_;
    report.coverage = coverage_;
    if (report.failure) report.notices.assign(cluster_.notices().begin(), cluster_.notices().end());
    return report;
  }

  const Plan& plan_;
  Scheduler scheduler_;
  Trace trace_;
  Coverage coverage_;
  Verdict verdict_;
  Archive archive_;
  Cluster cluster_;
  Oracle oracle_;
  Traffic traffic_;
  Nemesis nemesis_;
  Gatekeeper gatekeeper_;
  Operators operators_;
  CursorWatch cursors_;
  Beliefs beliefs_;
  Liars liars_;
  std::vector<std::unique_ptr<Workload>> workloads_;
  Dice looks_;
  std::optional<DiagramWatch> watch_;
  Duration converged_after_{};
};

}  // namespace

Report run(const Plan& plan, const RunSettings& settings) {
  forget_shared_secrets();
  forget_checked_signatures();
  return Runner(plan, settings).run();
}

}  // namespace simulation
