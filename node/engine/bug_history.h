// Remembers the requests that have run into a bug, and decides which later ones must not run.
//
// Each such failure replaces the Replica, which then needs a few seconds before it pages again. A
// client that kept repeating its request would otherwise stop all pages.
#pragma once

#include <chrono>
#include <cstddef>
#include <deque>
#include <optional>

#include "crdt/base/instant.h"
#include "crdt/base/request_id.h"
#include "node/core/effects.h"
#include "node/replica/request_summary.h"

namespace node {

class BugHistory {
 public:
  // For this long, an exact repeat of a failed request gets 500 without running.
  static constexpr std::chrono::seconds kRememberFor{60};
  // After kFailuresMax failures on one route within this time, their sender gets 503 from that
  // route for the same time.
  static constexpr std::chrono::seconds kPause{10};
  static constexpr std::ptrdiff_t kFailuresMax = 3;
  static constexpr std::size_t kRememberedMax = 64;

  // Returns the request's reply.
  [[nodiscard]] HttpReply add(crdt::Instant now, const RequestSummary& request);
  // Returns the reply to a request that must not run.
  [[nodiscard]] std::optional<HttpReply> refusal(crdt::Instant now, const HttpRequest& request);

  // Adds a failure during which no request was open. Returns false if kRememberFor has seen
  // kFailuresMax of them, which shows that a new Replica does not help.
  [[nodiscard]] bool add_without_request(crdt::Instant now);

 private:
  struct Failure {
    crdt::Instant at;
    crdt::RequestId source;
    crdt::RequestId content;
    bool begins_pause = false;
  };

  std::deque<Failure> failures_;
  std::deque<crdt::Instant> without_request_;
};

}  // namespace node
