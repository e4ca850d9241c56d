// Answers /healthz and the forms of /readyz, and logs changes in readiness.
#pragma once

#include <optional>
#include <string_view>

#include "node/replica/core.h"
#include "node/replica/preference.h"

namespace node {

class Health {
 public:
  Health(ReplicaCore& core, crdt::Instant now) : core_(core), began_(now) {}

  // Returns false, without replying, if the request is for another path.
  [[nodiscard]] bool serve(const crdt::Now& now, const HttpRequest& http);
  void tick(const crdt::Now& now);
  void skip_start_wait() { started_ = true; }

  // Returns why load balancers should avoid this peer, or "" if it is ready.
  [[nodiscard]] std::string_view why_not_ready(const crdt::Now& now);
  // The same for alerts and the links in pages, which a peer takes even while it is drained or its
  // clock is off.
  [[nodiscard]] std::string_view why_no_alerts(const crdt::Now& now);

 private:
  [[nodiscard]] std::string_view why_unfit(const crdt::Now& now, std::string_view purpose);
  [[nodiscard]] std::string_view why_not_storing() const;
  [[nodiscard]] bool has_started(const crdt::Now& now);

  ReplicaCore& core_;
  Preference preference_{core_};
  std::optional<crdt::Instant> began_;  // The start of the wait for the other peers.
  bool started_ = false;  // Every peer has responded once, or the wait for that has ended.
  std::string_view logged_not_ready_ = "starting";
};

}  // namespace node
