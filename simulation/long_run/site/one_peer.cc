// One peer, on a store in memory that outlives its restarts.
#include <utility>

#include "node/engine/memory_store.h"
#include "node/engine/virtual_peer.h"
#include "simulation/core/random_stream.h"
#include "simulation/long_run/site/peers.h"
#include "simulation/long_run/story/calendar.h"

namespace simulation::long_run {
namespace {

constexpr std::chrono::seconds kUptimeAtStart{100};

Time elapsed_at(const crdt::Now& clocks) { return clocks.wall - wall_time({}); }

class OnePeer final : public Peers {
 public:
  OnePeer(Providers& providers, const Configure& configure) : providers_(providers) {
    config_.name = "a";
    config_.gossip.cluster = "long-run";
    config_.gossip.identity = gossip::draw_private_key(random_.rng());
    config_.gossip.cluster_secret.emplace().bytes.fill(7);
    configure(config_);
    start();
  }

  [[nodiscard]] Time now() const override { return now_; }

  void advance_to(Time time) override {
    if (time <= now_) return;
    if (is_running()) running_->pass(time - now_);
    now_ = time;
  }

  node::HttpReply send(node::HttpRequest request) override {
    request.uuid = {random_.next(), 1};
    node::HttpReply reply = running_->send(std::move(request));
    now_ = elapsed_at(running_->now());
    return reply;
  }

  [[nodiscard]] bool is_running() const override { return running_ != nullptr; }
  void stop() override { running_.reset(); }

  void start() override {
    if (is_running()) return;
    const auto answer = [this](const auto& call, const crdt::Now& clocks) {
      return providers_.answer(call, elapsed_at(clocks));
    };
    running_ = std::make_unique<node::VirtualPeer>(
        store_, config_, node::VirtualPeer::Services{answer, answer}, random_.seed(),
        crdt::Now{crdt::Instant(kUptimeAtStart + now_), wall_time(now_)});
  }

  void back_up() override { backup_ = store_.contents(); }

  bool restore() override {
    stop();
    store_.replace(backup_);
    start();
    return true;
  }

  std::string disturb(const Event&) override { return ""; }
  [[nodiscard]] bool are_whole() const override { return true; }
  node::Store& store() override { return store_; }

 private:
  Providers& providers_;
  RandomStream random_{0, "peer"};
  node::ReplicaConfig config_;
  node::MemoryStore store_;
  node::MemoryStore::Contents backup_;
  std::unique_ptr<node::VirtualPeer> running_;
  Time now_{0};
};

}  // namespace

std::unique_ptr<Peers> one_peer(Providers& providers, const Configure& configure) {
  return std::make_unique<OnePeer>(providers, configure);
}

}  // namespace simulation::long_run
