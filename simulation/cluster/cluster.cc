#include "simulation/cluster/cluster.h"

#include <algorithm>
#include <array>
#include <stdexcept>
#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/seed.h"
#include "simulation/cluster/cluster_node.h"
#include "simulation/core/event_trace.h"

namespace simulation {
namespace {

constexpr Duration kReadOnlyBatch = 20us;  // A batch that stored nothing.
constexpr Duration kTurnMin = 1us;         // So that time goes on whatever a node asks for.
constexpr std::size_t kNoticesMax = 40;
// For one moment: once is enough, or twice in a race.
constexpr std::size_t kRepeatedWakesMax = 100;
constexpr Duration kRestartDelay = 5s;  // A process that ended, by whoever looks after it.

}  // namespace

Cluster::Cluster(const Options& options, Scheduler& scheduler, Trace& trace, Coverage& coverage,
                 Storage storage)
    : options_(options),
      scheduler_(scheduler),
      trace_(trace),
      coverage_(coverage),
      storage_(std::move(storage)),
      network_(scheduler, *this, coverage, options),
      api_(options, scheduler, coverage) {
  if (trace.diagram() != nullptr) network_.set_diagram(*trace.diagram());
  const std::vector<std::optional<Setup>> setups = first_setups(options);
  for (NodeIndex i = 0; i < options.nodes; ++i) {
    nodes_.push_back(std::make_unique<Node>(options, i));
    nodes_.back()->disk = storage_.make_disk(i, false);
    Node& node = *nodes_.back();
    const auto drift = static_cast<std::int64_t>(node.random.between(0, 2 * options_.drift_ppm));
    node.clock = NodeClock(drift - static_cast<std::int64_t>(options_.drift_ppm));
    node.commit_mean = options_.commit_mean;
    if (setups[i]) set_up(i, *setups[i]);
  }
  for (NodeIndex i = 0; i < options.nodes; ++i) start(i);
}

Cluster::~Cluster() = default;

void Cluster::set_up(NodeIndex index, const Setup& setup) {
  Node& node = *nodes_[index];
  CHECK(node.driver == nullptr);
  node.config = config_of(options_, index, setup);
  node.stopped_permanently = false;
  node.moves = 0;
  node.role = MachineRole::kServing;
}

MachineRole Cluster::role(NodeIndex node) const { return nodes_[node]->role; }
std::size_t Cluster::members() const {
  return std::count_if(nodes_.begin(), nodes_.end(),
                       [&](auto& node) { return is_member(node->index); });
}

void Cluster::set_role(NodeIndex node, MachineRole role) { nodes_[node]->role = role; }

NodeIndex Cluster::route(NodeIndex wanted) const {
  for (NodeIndex i = 0; i < size(); ++i) {
    const NodeIndex node = (wanted + i) % size();
    if (role(node) == MachineRole::kServing) return node;
  }
  return wanted;
}

void Cluster::run_program(NodeIndex node, Program program) {
  CHECK(nodes_[node]->driver == nullptr);
  nodes_[node]->program = std::move(program);
}

void Cluster::end_program(NodeIndex node) {
  if (!std::exchange(nodes_[node]->program, {})) return;
  network_.drop_links(node);
}

gossip::PublicKey Cluster::public_key(NodeIndex node) const {
  return gossip::public_key_of(nodes_[node]->config.gossip.identity);
}

Disk& Cluster::disk(NodeIndex node) { return *nodes_[node]->disk; }
NodeClock& Cluster::clock(NodeIndex node) { return nodes_[node]->clock; }

node::Store& Cluster::store(NodeIndex index) {
  Node& node = *nodes_[index];
  if (node.store != nullptr) return *node.store;
  if (node.copy == nullptr) node.copy = storage_.make_disk(index, true);
  node.copy->replace(node.disk->contents());
  node.store = node.copy->open();
  return *node.store;
}

bool Cluster::running(NodeIndex node) const { return nodes_[node]->driver != nullptr; }
bool Cluster::dials(NodeIndex node) { return running(node) || has_program(node); }
bool Cluster::powered(NodeIndex node) { return nodes_[node]->host_up; }

bool Cluster::has_program(NodeIndex node) const { return nodes_[node]->program != nullptr; }
bool Cluster::paused(NodeIndex node) const { return nodes_[node]->paused_until > scheduler_.now(); }
bool Cluster::busy(NodeIndex node) const {
  return paused(node) || nodes_[node]->busy_until > scheduler_.now() || nodes_[node]->turn_due;
}

std::uint64_t Cluster::store_generation(NodeIndex node) const { return nodes_[node]->data_losses; }

std::uint64_t Cluster::epoch(NodeIndex node) const {
  return nodes_[node]->process_generation + nodes_[node]->rebuilds;
}

std::uint64_t Cluster::replicas() const {
  std::uint64_t sum = 0;
  for (const auto& node : nodes_) sum += node->starts + node->rebuilds;
  return sum;
}

void Cluster::trace_step(Node& node, std::string_view what, std::string_view bytes) {
  trace_.add(scheduler_.now(), node.index, what, bytes);
}

// --- the life of a node ---

void Cluster::start(NodeIndex index) {
  Node& node = *nodes_[index];
  if (node.driver != nullptr || node.stopped_permanently || node.role == MachineRole::kEmpty)
    return;
  node.config.gossip.epoch_age_min = gossip::Config{}.epoch_age_min;
  const std::uint64_t stream = index << 32 | ++node.starts;
  node.memory = {RandomStream(options_.seed, "process", stream).seed(),
                 crdt::Rng(RandomStream(options_.seed, "kernel", stream).seed()),
                 node::RollbackDetector(node.clock.at(scheduler_.now()))};
  launch(node);
}

std::optional<std::uint64_t> Cluster::running_epoch(NodeIndex index) const {
  return running(index) ? std::optional(epoch(index)) : std::nullopt;
}

std::optional<ProcessMemory> Cluster::memory(NodeIndex index) const {
  return running(index) ? nodes_[index]->memory : std::nullopt;
}

void Cluster::restore(NodeIndex index, const ProcessMemory& memory) {
  Node& node = *nodes_[index];
  if (node.stopped_permanently) return;
  node.config.gossip.epoch_age_min = {};  // It runs since before.
  node.memory = memory;
  launch(node);
}

void Cluster::launch(Node& node) {
  CHECK(node.driver == nullptr);
  ++node.process_generation;
  node.host_up = true;
  node.turn_due = false;
  node.wake_due.reset();
  node.queued = 0;
  node.paused_until = Time{};
  trace_step(node, "starts", "");
  node.store.reset();
  node.disk->set_node_active(true);
  try {
    node.store = node.disk->open();
    if (storage_.watch) node.store = storage_.watch(std::move(node.store), *node.disk);
    const crdt::Now now = node.clock.at(scheduler_.now());
    node.driver =
        std::make_unique<node::Driver>(*node.store, node, node.config, node.memory->seed, now);
    node.driver->guard_against_rollback(node.memory->detector, [this, &node] {
      rebuilt_at_ = scheduler_.now();
      const crdt::Rng::Seed drawn = crdt::draw_seed(node.memory->kernel);
      return node.memory->seed = node::mix_with_clocks(drawn, node.clock.at(scheduler_.now()));
    });
  } catch (const Disk::PowerLoss&) {
    coverage_.reach(Mark::kCrashWhileStarting);
    return on_power_loss(node);
  } catch (const std::runtime_error& error) {
    return on_unreadable_store(node, error.what());
  }
  node.disk->set_node_active(false);
  node.unreadable = false;
  perform(node, std::exchange(node.work, {}));
  arm_wake(node);
}

void Cluster::crash(NodeIndex index, CrashKind crash_kind) {
  Node& node = *nodes_[index];
  node.driver.reset();
  node.store.reset();
  crash_kind == CrashKind::kProcess ? node.disk->end_process() : node.disk->recover();
  node.work.clear();
  ++node.process_generation;
  node.dies_before_effects = false;
  node.host_up = crash_kind == CrashKind::kProcess;
  trace_step(node, "dies", "");
  if (crash_kind == CrashKind::kProcess) {
    network_.drop_links(index);
  } else {
    network_.drop_links_silently(index);
  }
  for (const auto& [exchange, on_reply] : std::exchange(node.waiting, {})) {
    if (crash_kind == CrashKind::kProcess) on_reply(std::nullopt);
  }
}

void Cluster::crash_at(NodeIndex node, Disk::Moment moment, std::uint64_t count, Duration down) {
  nodes_[node]->down_for = down;
  nodes_[node]->disk->lose_power_at(moment, count);
}

void Cluster::crash_before_effects(NodeIndex node, Duration down) {
  nodes_[node]->down_for = down;
  nodes_[node]->dies_before_effects = true;
}

void Cluster::cancel_crash(NodeIndex node) {
  nodes_[node]->disk->keep_power();
  nodes_[node]->dies_before_effects = false;
}

void Cluster::stop_permanently(NodeIndex node) {
  nodes_[node]->stopped_permanently = true;
  if (running(node)) crash(node, CrashKind::kHost);
}

void Cluster::stop_permanently_at(NodeIndex node, std::uint64_t count) {
  nodes_[node]->stops_at_next_crash = true;
  nodes_[node]->disk->lose_power_at(Disk::Moment::kOperation, count);
}

// The power went inside a batch or a start.
void Cluster::on_power_loss(Node& node) {
  if (node.stops_at_next_crash) return stop_permanently(node.index);
  crash(node.index, CrashKind::kProcess);
  scheduler_.after(node.down_for, [this, index = node.index] { start(index); });
}

// Its store cannot be read: the process ends with a word. Whoever starts it again meets the same,
// unless it was the disk's mistake.
void Cluster::on_unreadable_store(Node& node, std::string_view why) {
  trace_step(node, "cannot read its store", why);
  crash(node.index, CrashKind::kProcess);
  node.unreadable = true;
  scheduler_.after(kRestartDelay, [this, index = node.index] { start(index); });
}

void Cluster::pause(NodeIndex node, Time until) {
  nodes_[node]->paused_until = std::max(nodes_[node]->paused_until, until);
}

void Cluster::resume(NodeIndex index) {
  Node& node = *nodes_[index];
  node.paused_until = Time{};
  if (node.driver == nullptr) return;
  node.turn_due = false;
  if (!node.driver->idle()) schedule_turn(node);
  node.wake_due.reset();
  arm_wake(node);
}

void Cluster::set_commit_mean(NodeIndex node, Duration mean) { nodes_[node]->commit_mean = mean; }

void Cluster::replace_contents(NodeIndex index, Disk::Contents contents) {
  Node& node = *nodes_[index];
  CHECK(node.driver == nullptr);
  ++node.data_losses;
  node.store.reset();
  node.disk->replace(std::move(contents));
}

void Cluster::record_data_loss(NodeIndex node) { ++nodes_[node]->data_losses; }

bool Cluster::unreadable(NodeIndex node) const { return nodes_[node]->unreadable; }
bool Cluster::lost_record(NodeIndex node) const { return nodes_[node]->lost_record; }

// --- batches ---

bool Cluster::submit(Node& node, node::Event event) {
  if (node.program) {
    const Program program = node.program;  // It may end itself.
    program(event);
    return true;
  }
  if (node.driver == nullptr) return false;
  trace_step(node, kind_of(event), bytes_of(event));
  if (!node.driver->submit(std::move(event))) return false;
  queue_max_ = std::max(queue_max_, ++node.queued);
  schedule_turn(node);
  return true;
}

void Cluster::schedule_turn(Node& node) {
  if (std::exchange(node.turn_due, true)) return;
  const Time at = std::max(node.busy_until, node.paused_until);
  scheduler_.at(at, [this, &node, process_generation = node.process_generation] {
    if (node.process_generation == process_generation && std::exchange(node.turn_due, false))
      turn(node);
  });
}

void Cluster::turn(Node& node) {
  if (node.paused_until > scheduler_.now() || node.busy_until > scheduler_.now()) {
    return schedule_turn(node);
  }
  if (node.driver->idle()) return;
  const std::uint64_t writes = node.disk->writes();
  try {
    run_batch(node);
  } catch (const Disk::PowerLoss& loss) {
    coverage_.reach(loss.moment == Disk::Moment::kBeforeCommit  ? Mark::kCrashBeforeCommit
                    : loss.moment == Disk::Moment::kAfterCommit ? Mark::kCrashAfterCommit
                                                                : Mark::kCrashWithinBatch);
    return on_power_loss(node);
  } catch (const std::runtime_error& error) {
    return on_unreadable_store(node, error.what());
  }
  const bool wrote = node.disk->writes() != writes;
  if (wrote && node.dies_before_effects) {
    coverage_.reach(Mark::kCrashBeforeEffects);
    return on_power_loss(node);
  }
  const Duration took = wrote ? node.random.exponential(node.commit_mean) : kReadOnlyBatch;
  node.busy_until = scheduler_.now() + std::max(took, kTurnMin);
  scheduler_.at(node.busy_until, [this, &node, took, process_generation = node.process_generation,
                                  work = std::exchange(node.work, {})]() mutable {
    if (node.process_generation != process_generation) return;  // Stored, and never said.
    node.commit_took = took;
    perform(node, std::move(work));
    node.memory->detector.end_batch(node.clock.at(scheduler_.now()), node.driver->wake_at());
    arm_wake(node);
  });
  if (!node.driver->idle()) schedule_turn(node);
}

void Cluster::run_batch(Node& node) {
  ++batches_;
  node.disk->set_node_active(true);
  node.driver->run_batch(node.clock.at(scheduler_.now()));
  node.disk->set_node_active(false);
  node.queued =
      node.driver->idle() ? 0 : node.queued - std::min(node.queued, node::Driver::kBatchEventsMax);
}

void Cluster::arm_wake(Node& node) {
  const std::optional<crdt::Instant> wanted = node.driver->wake_at();
  if (!wanted) return;
  const Time at = std::max(node.clock.when(*wanted), scheduler_.now());
  if (node.wake_due && *node.wake_due <= at) return;
  node.wake_due = at;
  scheduler_.at(at, [this, &node, at, process_generation = node.process_generation] {
    if (node.process_generation == process_generation && node.wake_due == at) on_wake(node);
  });
}

void Cluster::on_wake(Node& node) {
  node.wake_due.reset();
  const std::optional<crdt::Instant> wanted = node.driver->wake_at();
  if (wanted && *wanted <= node.clock.at(scheduler_.now()).steady) {
    node.repeated_wakes =
        *wanted == std::exchange(node.woken_for, *wanted) ? node.repeated_wakes + 1 : 0;
    if (node.repeated_wakes == kRepeatedWakesMax) spinning_node_ = node.config.name;
    submit(node, node::Wake{});  // Arms the wake again when it was performed.
  } else {
    arm_wake(node);
  }
}

// --- effects ---

void Cluster::perform(Node& node, std::vector<Work>&& all) {
  for (Work& work : all) {
    if (auto* effects = std::get_if<node::Effects>(&work)) {
      perform(node, std::move(*effects));
    } else if (const auto* dropped = std::get_if<DropExchanges>(&work)) {
      drop_exchanges(node, dropped->first_kept);
    } else {
      network_.drop_links(node.index);
    }
  }
}

void Cluster::perform(Node& node, node::Effects&& effects) {
  for (node::HttpReply& reply : effects.replies) answer(node, std::move(reply));
  for (node::LinkSend& send : effects.sends) {
    trace_step(node, "sends", send.bytes);
    network_.send(node.index, send.link, std::move(send.bytes));
  }
  for (const node::LinkClose& close : effects.closes) {
    trace_step(node, "closes a link", "");
    network_.close(node.index, close.link);
  }
  for (const node::Dial& wanted : effects.dials) {
    trace_step(node, "dials", wanted.address);
    dial(node, wanted.address);
  }
  const auto on_answer = [this, &node, process_generation = node.process_generation](auto answer) {
    if (node.process_generation == process_generation) submit(node, std::move(answer));
  };
  for (node::ApiCall& call : effects.calls) {
    trace_step(node, "calls Slack", call.body);
    api_.call(node.index, epoch(node.index), std::move(call), on_answer, node.commit_took);
  }
  for (node::PictureCall& call : effects.pictures) {
    trace_step(node, "fetches a picture", call.job.source);
    api_.fetch(node.index, std::move(call), on_answer);
  }
  for (node::PostCall& call : effects.posts) {
    if (call.request.read) {
      trace_step(node, "reads a bucket", call.request.read->key);
      api_.read(node.index, call, on_answer);
      continue;
    }
    trace_step(node, "posts a webhook", call.request.body);
    if (call.request.url != kPagerUrl) {
      webhooks_.post(node.index, std::move(call), on_answer);
      continue;
    }
    pager_(node.index, call.request, [on_answer, id = call.call](const slack::HttpResult& result) {
      on_answer(node::PostAnswer{id, result});
    });
  }
  for (node::Notice& notice : effects.notices) {
    trace_step(node, "notes", notice.text);
    if (notice.text.starts_with("caught up")) coverage_.reach(Mark::kCaughtUp);
    if (notice.text.ends_with("is lost: no peer has an intact copy")) node.lost_record = true;
    if (notice.text.find("under the same version vector") != std::string::npos) {
      divergence_notice_ = node.config.name + ": " + notice.text;
    }
    if (notice.text.starts_with("this machine was restored from a memory snapshot")) {
      rollback_notice_ = node.config.name + ": " + notice.text;
    }
    if (notice.level == node::Level::kDebug) continue;
    if (notices_.size() == kNoticesMax) notices_.pop_front();
    notices_.push_back(to_text(scheduler_.now()) + " " + node.config.name + ": " + notice.text);
  }
}

void Cluster::answer(Node& node, node::HttpReply&& reply) {
  trace_step(node, "answers", reply.body);
  const auto found = node.waiting.find(reply.exchange);
  CHECK(found != node.waiting.end());  // One answer to each exchange.
  const OnReply on_reply = std::move(found->second);
  node.waiting.erase(found);
  scheduler_.after(options_.delay_min, [on_reply, reply = std::move(reply)] { on_reply(reply); });
}

void Cluster::drop_exchanges(Node& node, node::ExchangeId first_kept) {
  while (!node.waiting.empty() && node.waiting.begin()->first < first_kept) {
    const OnReply on_reply = std::move(node.waiting.begin()->second);
    node.waiting.erase(node.waiting.begin());
    scheduler_.after(options_.delay_min, [on_reply] { on_reply(std::nullopt); });
  }
}

// --- what reaches a node ---

void Cluster::request(NodeIndex index, node::HttpRequest request, OnReply on_reply) {
  Node& node = *nodes_[index];
  if (!node.host_up) return;  // Nobody there, nobody who says so.
  if (node.driver == nullptr)
    return scheduler_.after(options_.delay_min, [on_reply] { on_reply(std::nullopt); });
  request.exchange = {next_exchange_++};
  const node::ExchangeId exchange = request.exchange;
  node.waiting.emplace(exchange, std::move(on_reply));
  CHECK(submit(node, std::move(request)));
}

void Cluster::link_opened(NodeIndex node, gossip::LinkId link, const std::string& address) {
  submit(*nodes_[node], node::LinkOpened{link, address});
}

void Cluster::link_bytes(NodeIndex index, gossip::LinkId link, crdt::Bytes bytes) {
  if (submit(*nodes_[index], node::LinkBytes{link, std::move(bytes)})) return;
  network_.close(index, link);
  link_closed(index, link, "this node has too much to do");
}

void Cluster::link_closed(NodeIndex node, gossip::LinkId link, const std::string& reason) {
  submit(*nodes_[node], node::LinkClosed{link, reason});
}

void Cluster::dial_failed(NodeIndex node, const std::string& address, const std::string& reason) {
  submit(*nodes_[node], node::DialFailed{address, reason});
}

}  // namespace simulation
