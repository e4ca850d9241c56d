#include "simulation/cluster/machine.h"

#include <algorithm>

#include "crdt/base/check.h"

namespace simulation {
namespace {

NodeClock draw_clock(RandomStream& random, std::uint64_t drift_ppm_max) {
  const auto drift = static_cast<std::int64_t>(random.between(0, 2 * drift_ppm_max));
  return NodeClock(drift - static_cast<std::int64_t>(drift_ppm_max));
}

}  // namespace

Machine::Machine(MachineContext& context, const Storage& storage, NodeIndex index)
    : context_(context),
      index_(index),
      random_(context.options.seed, "node", index),
      clock_(draw_clock(random_, context.options.drift_ppm)),
      disk_(storage, index),
      faults_(disk_.disk(), context.options.commit_mean),
      process_(context, {index, config_, disk_, clock_, faults_, random_}) {}

gossip::PublicKey Machine::public_key() const {
  return gossip::public_key_of(config_.gossip.identity);
}

void Machine::set_up(const Setup& setup) {
  CHECK(!running());
  config_ = config_of(context_.options, index_, setup);
  process_.allow_start();
  context_.placement.install(index_);
}

void Machine::move() {
  CHECK(!running());
  context_.placement.move(index_);
  gossip::Config& gossip = config_.gossip;
  gossip.listen = context_.placement.address_of(index_);
  if (!gossip.address.empty()) gossip.address = gossip.listen;
}

void Machine::replace_contents(Disk::Contents contents) {
  CHECK(!running());
  disk_.replace_contents(std::move(contents));
}

void Machine::run_program(Program program) {
  CHECK(!running());
  program_ = std::move(program);
}

void Machine::end_program() {
  if (std::exchange(program_, {})) context_.network.drop_links(index_);
}

bool Machine::deliver(node::Event event) {
  if (!program_) return process_.submit(std::move(event));
  const Program program = program_;  // The program may end itself.
  program(event);
  return true;
}

ClockRange clock_range_of(Machines& machines, Time now) {
  ClockRange range{kRunBegins + now, kRunBegins + now};
  for (Machine& machine : machines) {
    const crdt::WallTime wall = machine.clock().at(now).wall;
    range = {std::min(range.low, wall), std::max(range.high, wall)};
  }
  return range;
}

}  // namespace simulation
