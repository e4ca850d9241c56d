#include "simulation/cluster/node_process.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/seed.h"
#include "simulation/core/event_trace.h"

namespace simulation {
namespace {

constexpr Duration kReadOnlyBatch = 20us;  // The duration of a batch that stores nothing.
constexpr Duration kTurnMin = 1us;         // Keeps time advancing, whatever a node asks for.
constexpr Duration kRestartDelay = 5s;     // A supervisor restarts a process that exits.
// A correct node wakes once for a deadline, or twice in a race.
constexpr std::size_t kRepeatedWakesMax = 100;

}  // namespace

std::optional<std::uint64_t> NodeProcess::running_epoch() const {
  return running() ? std::optional(epoch()) : std::nullopt;
}

std::optional<ProcessMemory> NodeProcess::memory() const {
  return running() ? memory_ : std::nullopt;
}

void NodeProcess::trace_step(std::string_view what, std::string_view bytes) {
  context_.trace.add(now(), host_.index, what, bytes);
}

// --- Starting and stopping ---

void NodeProcess::start() {
  const bool empty = context_.placement.role(host_.index) == MachineRole::kEmpty;
  if (running() || stopped_permanently_ || empty) return;
  host_.config.gossip.epoch_age_min = gossip::Config{}.epoch_age_min;
  ++context_.observations.processes;
  ++context_.observations.replicas;
  const std::uint64_t stream = host_.index << 32 | ++starts_;
  memory_ = {RandomStream(context_.options.seed, "process", stream).seed(),
             crdt::Rng(RandomStream(context_.options.seed, "kernel", stream).seed()),
             node::RollbackDetector(host_.clock.at(now()))};
  launch();
}

void NodeProcess::restore(const ProcessMemory& memory) {
  if (stopped_permanently_) return;
  host_.config.gossip.epoch_age_min = {};  // The epoch began before the snapshot.
  memory_ = memory;
  launch();
}

void NodeProcess::launch() {
  CHECK(!running());
  ++generation_;
  host_up_ = true;
  turn_due_ = false;
  wake_due_.reset();
  queued_ = 0;
  paused_until_ = Time{};
  trace_step("starts", "");
  host_.disk.close();
  host_.disk.disk().set_node_active(true);
  try {
    node::Store& store = host_.disk.open();
    node::Performer& performer = *this;
    driver_ = std::make_unique<node::Driver>(store, performer, host_.config, memory_->seed,
                                             host_.clock.at(now()));
    driver_->guard_against_rollback(memory_->detector, [this] {
      context_.observations.rebuilds.emplace_back(host_.index, now());
      const crdt::Rng::Seed drawn = crdt::draw_seed(memory_->kernel);
      return memory_->seed = node::mix_with_clocks(drawn, host_.clock.at(now()));
    });
  } catch (const Disk::PowerLoss&) {
    context_.coverage.reach(CoveragePoint::kCrashWhileStarting);
    return on_power_loss();
  } catch (const std::runtime_error& error) {
    return on_unreadable_store(error.what());
  }
  host_.disk.disk().set_node_active(false);
  unreadable_ = false;
  release(std::exchange(work_, {}));
  arm_wake();
}

void NodeProcess::crash(CrashKind kind) {
  driver_.reset();
  host_.disk.close();
  host_up_ = kind == CrashKind::kProcess;
  host_up_ ? host_.disk.disk().end_process() : host_.disk.disk().recover();
  work_.clear();
  ++generation_;
  host_.faults.cancel_crash();
  trace_step("dies", "");
  if (kind == CrashKind::kProcess) {
    context_.network.drop_links(host_.index);
  } else {
    context_.network.drop_links_silently(host_.index);
  }
  for (const auto& [exchange, on_reply] : std::exchange(waiting_, {})) {
    if (kind == CrashKind::kProcess) on_reply(std::nullopt);
  }
}

void NodeProcess::stop_permanently() {
  stopped_permanently_ = true;
  if (running()) crash(CrashKind::kHost);
}

// Handles a crash from MachineFaults, which interrupts a batch or a start.
void NodeProcess::on_power_loss() {
  if (host_.faults.crash_is_permanent()) return stop_permanently();
  crash(CrashKind::kProcess);
  context_.scheduler.after(host_.faults.down_for(), [this] { start(); });
}

// The process exits with an error. Each restart fails again, unless the read error was transient.
void NodeProcess::on_unreadable_store(std::string_view why) {
  trace_step("cannot read its store", why);
  crash(CrashKind::kProcess);
  unreadable_ = true;
  context_.scheduler.after(kRestartDelay, [this] { start(); });
}

void NodeProcess::reload() {
  if (!running()) return;
  driver_->reconfigure(host_.config);
  schedule_turn();
}

void NodeProcess::pause(Time until) { paused_until_ = std::max(paused_until_, until); }

void NodeProcess::resume() {
  paused_until_ = Time{};
  if (!running()) return;
  turn_due_ = false;
  if (!driver_->idle()) schedule_turn();
  wake_due_.reset();
  arm_wake();
}

// --- The event loop ---

bool NodeProcess::submit(node::Event event) {
  if (!running()) return false;
  trace_step(kind_of(event), bytes_of(event));
  if (!driver_->submit(std::move(event))) return false;
  context_.observations.queue_max = std::max(context_.observations.queue_max, ++queued_);
  schedule_turn();
  return true;
}

void NodeProcess::request(node::HttpRequest request, OnHttpReply on_reply) {
  if (!host_up_) return;
  if (!running()) {
    return context_.scheduler.after(context_.options.delay_min,
                                    [on_reply] { on_reply(std::nullopt); });
  }
  request.exchange = {context_.next_exchange++};
  waiting_.emplace(request.exchange, std::move(on_reply));
  CHECK(submit(std::move(request)));
}

void NodeProcess::schedule_turn() {
  if (std::exchange(turn_due_, true)) return;
  context_.scheduler.at(std::max(busy_until_, paused_until_), [this, generation = generation_] {
    if (generation_ == generation && std::exchange(turn_due_, false)) turn();
  });
}

// Runs one batch, and schedules its effects for the end of its commit.
void NodeProcess::turn() {
  if (paused() || busy_until_ > now()) return schedule_turn();
  if (driver_->idle()) return;
  const std::uint64_t writes = host_.disk.disk().writes();
  try {
    run_batch();
  } catch (const Disk::PowerLoss& loss) {
    context_.coverage.reach(
        loss.moment == Disk::Moment::kBeforeCommit  ? CoveragePoint::kCrashBeforeCommit
        : loss.moment == Disk::Moment::kAfterCommit ? CoveragePoint::kCrashAfterCommit
                                                    : CoveragePoint::kCrashWithinBatch);
    return on_power_loss();
  } catch (const std::runtime_error& error) {
    return on_unreadable_store(error.what());
  }
  const bool wrote = host_.disk.disk().writes() != writes;
  if (wrote && host_.faults.crashes_before_effects()) {
    context_.coverage.reach(CoveragePoint::kCrashBeforeEffects);
    return on_power_loss();
  }
  const Duration took =
      wrote ? host_.random.exponential(host_.faults.commit_mean()) : kReadOnlyBatch;
  busy_until_ = now() + std::max(took, kTurnMin);
  context_.scheduler.at(busy_until_, [this, took, generation = generation_,
                                      work = std::exchange(work_, {})]() mutable {
    if (generation_ != generation) return;  // The batch is stored, but its effects are lost.
    commit_took_ = took;
    release(std::move(work));
    memory_->detector.end_batch(host_.clock.at(now()), driver_->wake_at());
    arm_wake();
  });
  if (!driver_->idle()) schedule_turn();
}

void NodeProcess::run_batch() {
  ++context_.observations.batches;
  host_.disk.disk().set_node_active(true);
  driver_->run_batch(host_.clock.at(now()));
  host_.disk.disk().set_node_active(false);
  queued_ = driver_->idle() ? 0 : queued_ - std::min(queued_, node::Driver::kBatchEventsMax);
}

void NodeProcess::arm_wake() {
  const std::optional<crdt::Instant> wanted = driver_->wake_at();
  if (!wanted) return;
  const Time at = std::max(host_.clock.when(*wanted), now());
  if (wake_due_ && *wake_due_ <= at) return;
  wake_due_ = at;
  context_.scheduler.at(at, [this, at, generation = generation_] {
    if (generation_ == generation && wake_due_ == at) on_wake();
  });
}

void NodeProcess::on_wake() {
  wake_due_.reset();
  const std::optional<crdt::Instant> wanted = driver_->wake_at();
  if (!wanted || *wanted > host_.clock.at(now()).steady) return arm_wake();
  repeated_wakes_ = *wanted == std::exchange(woken_for_, *wanted) ? repeated_wakes_ + 1 : 0;
  if (repeated_wakes_ == kRepeatedWakesMax) context_.observations.spinning_node = host_.config.name;
  submit(node::Wake{});  // The end of its batch arms the next wake-up.
}

// --- Effects ---

void NodeProcess::perform(node::Effects&& effects) { work_.emplace_back(std::move(effects)); }

void NodeProcess::drop_links() {
  ++rebuilds_;
  ++context_.observations.replicas;
  work_.emplace_back(DropLinks{});
}

void NodeProcess::drop_exchanges(node::ExchangeId first_kept) {
  work_.emplace_back(DropExchanges{first_kept});
}

void NodeProcess::release(std::vector<Work>&& all) {
  for (Work& work : all) {
    if (auto* effects = std::get_if<node::Effects>(&work)) {
      release(*effects);
    } else if (const auto* dropped = std::get_if<DropExchanges>(&work)) {
      reset_exchanges(dropped->first_kept);
    } else {
      context_.network.drop_links(host_.index);
    }
  }
}

void NodeProcess::release(node::Effects& effects) {
  for (node::HttpReply& reply : effects.replies) answer(std::move(reply));
  const auto on_result = [this, generation = generation_](node::Event result) {
    if (generation_ == generation) submit(std::move(result));
  };
  context_.outbound.perform({host_.index, epoch(), commit_took_, on_result}, effects);
  for (const node::LogLine& notice : effects.notices) {
    trace_step("notes", notice.text);
    if (notice.code == gossip::NoticeCode::kCaughtUp)
      context_.coverage.reach(CoveragePoint::kCaughtUp);
    context_.observations.add_notice(now(), host_.index, notice);
  }
}

void NodeProcess::answer(node::HttpReply&& reply) {
  trace_step("answers", reply.body);
  const auto found = waiting_.find(reply.exchange);
  CHECK(found != waiting_.end());  // Each request gets one response.
  const OnHttpReply on_reply = std::move(found->second);
  waiting_.erase(found);
  context_.scheduler.after(context_.options.delay_min,
                           [on_reply, reply = std::move(reply)] { on_reply(reply); });
}

// Resets the connections of the requests before `first_kept`.
void NodeProcess::reset_exchanges(node::ExchangeId first_kept) {
  while (!waiting_.empty() && waiting_.begin()->first < first_kept) {
    const OnHttpReply on_reply = std::move(waiting_.begin()->second);
    waiting_.erase(waiting_.begin());
    context_.scheduler.after(context_.options.delay_min, [on_reply] { on_reply(std::nullopt); });
  }
}

}  // namespace simulation
