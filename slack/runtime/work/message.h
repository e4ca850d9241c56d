// The interface between an Outbox and the messages that it delivers.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <string>

#include "crdt/base/instant.h"
#include "slack/runtime/feature/refusal.h"

namespace slack::work {

// The result of one attempt to deliver a message.
struct AttemptResult {
  enum class Kind {
    kDelivered,
    kRefused,      // Other messages may succeed.
    kUnavailable,  // The receiver answered, but other messages would probably fail too.
    kThrottled,    // Like kUnavailable, and `retry_after` applies to all messages.
    kUnreachable,  // The receiver did not answer this peer. It may answer another.
  };

  Kind kind = Kind::kDelivered;
  std::string error{};
  std::chrono::seconds retry_after{0};
  std::optional<std::chrono::seconds> retry_max{};  // Replaces the limits of the OutboxPolicy.
  bool is_retried_soon = false;  // The first few retries do not wait for `retry_after`.
};

// Classifies a result by its HTTP status alone.
[[nodiscard]] inline AttemptResult answer_of(const HttpResult& result) {
  const int status = result.status;
  if (status == 0) return {AttemptResult::Kind::kUnreachable, result.error};
  if (status / 100 == 2) return {};
  AttemptResult answer{AttemptResult::Kind::kRefused,
                       with_reason("HTTP " + std::to_string(status), result), result.retry_after};
  if (status == 502 || status == 504) answer.kind = AttemptResult::Kind::kUnavailable;
  if (status == 429 || status == 503) answer.kind = AttemptResult::Kind::kThrottled;
  return answer;
}

struct Attempt {
  enum class Kind {
    kStarted,
    kWait,      // The message and its channel are not ready. The outbox asks again soon.
    kStuck,     // Like kWait, but the outbox reports `error` and asks less often.
    kPostpone,  // Every peer treats the message as if it were added at `until`.
    kWithhold,  // The message must never be sent.
  };

  Kind kind = Kind::kStarted;
  std::string error{};
  crdt::Instant until{};
};

class Message {
 public:
  using OnAnswer = std::function<void(const AttemptResult&)>;

  virtual ~Message() = default;

  // Starts one attempt. `on_answer` must be called once, later, if and only if the result is
  // kStarted. The message may be destroyed before that.
  [[nodiscard]] virtual Attempt send(crdt::Instant queued_at, OnAnswer on_answer) = 0;
  // Names the message in the log.
  [[nodiscard]] virtual std::string describe() const = 0;
};

}  // namespace slack::work
