// The peers of a long run, as their clients and their operator see them.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "node/core/effects.h"
#include "node/core/replica_config.h"
#include "node/core/store.h"
#include "simulation/long_run/site/providers.h"

namespace simulation::long_run {

class Peers {
 public:
  virtual ~Peers() = default;

  [[nodiscard]] virtual Time now() const = 0;
  virtual void advance_to(Time time) = 0;
  // Sends it to the peer that a balancer would choose. REQUIRES is_running().
  [[nodiscard]] virtual node::HttpReply send(node::HttpRequest request) = 0;

  // These three concern all peers at once.
  [[nodiscard]] virtual bool is_running() const = 0;
  virtual void stop() = 0;
  virtual void start() = 0;

  virtual void back_up() = 0;
  // Gives every peer the backup. Returns false if the members have changed since. REQUIRES one.
  [[nodiscard]] virtual bool restore() = 0;

  // Takes a verb that concerns one peer. Returns what has happened, or "" if nothing has.
  [[nodiscard]] virtual std::string disturb(const Event& event) = 0;
  // False from such an event until the peers have had time to recover.
  [[nodiscard]] virtual bool are_whole() const = 0;

  // That of a member.
  [[nodiscard]] virtual node::Store& store() = 0;
};

// Sets all that does not depend on the peer's identity.
using Configure = std::function<void(node::ReplicaConfig&)>;

// Time jumps to the peer's next deadline.
[[nodiscard]] std::unique_ptr<Peers> one_peer(Providers& providers, const Configure& configure);
// They run on the simulator's machines and network.
[[nodiscard]] std::unique_ptr<Peers> several_peers(Providers& providers, const Configure& configure,
                                                   const Story& story);

}  // namespace simulation::long_run
