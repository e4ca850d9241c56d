// Runs many gossip::Membership instances in virtual time, without the rest of a peer.
//
// A link is a pair of ordered streams. The node with the smaller index dials, and retries until it
// succeeds. A node that declares another dead closes their link, as Peer does. Events for a paused
// node wait until it resumes.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "crdt/base/rng.h"
#include "gossip/swim/membership.h"

namespace test {

class MemberWorld {
 public:
  using Duration = crdt::SteadyClock::duration;

  // If `sparse`, each node links only with its neighbours in gossip/swim/overlay.h.
  MemberWorld(std::size_t nodes, std::uint64_t seed, bool sparse = false);
  MemberWorld(const MemberWorld&) = delete;
  MemberWorld& operator=(const MemberWorld&) = delete;

  [[nodiscard]] std::size_t size() const { return nodes_.size(); }
  [[nodiscard]] crdt::Instant now() const { return now_; }
  [[nodiscard]] static gossip::MemberId id(std::size_t node);
  [[nodiscard]] gossip::Membership& member(std::size_t node) { return *nodes_[node].membership; }
  [[nodiscard]] const gossip::MemberTable& table(std::size_t node) const {
    return nodes_[node].membership->table();
  }

  // Whether the topology has a link between the two nodes.
  [[nodiscard]] bool links(std::size_t a, std::size_t b) const;

  void kill_host(std::size_t node);     // Stops the node silently. Its links stay open.
  void kill_process(std::size_t node);  // Stops the node. Its host resets and refuses links.
  void restart(std::size_t node);       // Starts the node with its next incarnation.
  void roll_back(std::size_t node, std::uint64_t incarnation);
  void pause(std::size_t node, Duration time);
  void cut(std::size_t a, std::size_t b);  // Closes the link and blocks it until heal().
  void heal();
  void set_latency(Duration one_way) { latency_ = one_way; }  // Up to 4 ms are added.

  // Delivers `message` to `to` as if `from` had sent it.
  void inject(std::size_t from, std::size_t to, const gossip::Swim& message);

  void run_for(Duration time);
  // Checks `condition` every 50 ms. Returns true once it holds, or false after `time`.
  bool run_until(Duration time, const std::function<bool()>& condition);

  // Whether every other running node has `state` for `node`.
  [[nodiscard]] bool all_believe(std::size_t node, gossip::Liveness state) const;
  [[nodiscard]] bool all_alive() const;  // Whether all running nodes consider each other alive.

  // How often a running node was declared dead.
  [[nodiscard]] std::size_t deaths() const { return deaths_; }
  [[nodiscard]] std::uint64_t messages() const { return messages_; }
  // Protocol violations detected.
  [[nodiscard]] std::size_t violations() const { return violations_; }
  crdt::Rng& rng() { return rng_; }

 private:
  struct Node {
    std::unique_ptr<gossip::Membership> membership;  // Null while the process is down.
    bool powered = true;
    std::uint64_t incarnation = 0;
    std::uint64_t life = 0;  // Counts starts, to discard events for an earlier process.
    bool paused = false;
    std::deque<std::function<void()>> waiting;
    crdt::Instant tick_at{};
  };

  void start(std::size_t node);
  void at(Duration after, std::function<void()> event);
  void deliver(std::size_t node, std::function<void()> event);
  void settle(std::size_t node);  // Performs the node's output and schedules its next tick.
  void dial(std::size_t a, std::size_t b, Duration after);
  void close(std::size_t a, std::size_t b);
  void notify_link_down(std::size_t node, std::size_t other);
  [[nodiscard]] Duration delay();

  crdt::Rng rng_;
  crdt::Instant now_{std::chrono::seconds(1'000)};
  std::vector<Node> nodes_;
  std::vector<std::set<gossip::MemberId>> near_;  // Each node's neighbours. Empty unless sparse.
  std::map<std::pair<crdt::Instant, std::uint64_t>, std::function<void()>> events_;
  std::uint64_t next_event_ = 0;
  std::vector<std::uint64_t> links_;  // The link id of each ordered pair, or 0 if unlinked.
  std::uint64_t next_link_ = 1;
  std::set<std::pair<std::size_t, std::size_t>> cuts_;
  std::size_t deaths_ = 0;
  std::size_t violations_ = 0;
  std::uint64_t messages_ = 0;
  Duration latency_ = std::chrono::milliseconds(1);
};

}  // namespace test
