// A minimal fake of Slack's Web API for messages and pins, with faults that a test can script.
//
// answer() performs each call unless `fault`, `refusal` or `errors` overrides it.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "crdt/base/instant.h"
#include "node/core/effects.h"
#include "node/core/event.h"

namespace tests {

struct ScriptedMessage {
  std::string ts;
  std::string text;
  std::string blocks;  // JSON.
  std::string effect;  // The effect id in the message's metadata.
  bool pinned = false;
};

class ScriptedSlack {
 public:
  enum class Fault {
    kNone,
    kAnswerLost,   // The call takes effect, but its response is lost.
    kCallLost,     // The call has no effect and no response.
    kRateLimited,  // Status 429 with `retry_after`.
  };

  [[nodiscard]] node::ApiAnswer answer(const node::ApiCall& call);

  crdt::WallTime now;          // The time from which new messages get their `ts`.
  Fault fault = Fault::kNone;  // Applies to the next call only.
  std::chrono::seconds retry_after{10};
  std::string refusal;  // If not empty, the error code for every Web API call.
  // Error codes by method ("pins.add") or by channel ("C1").
  std::map<std::string, std::string> errors;

  [[nodiscard]] std::vector<ScriptedMessage>& in(const std::string& channel) {
    return channels_[channel];
  }
  // The methods that were called, in order.
  [[nodiscard]] const std::vector<std::string>& called() const { return called_; }
  [[nodiscard]] std::size_t count(std::string_view method) const;

 private:
  [[nodiscard]] std::string perform(const node::ApiCall& call);

  std::map<std::string, std::vector<ScriptedMessage>> channels_;
  std::vector<std::string> called_;
  std::int64_t last_micros_ = 0;  // The latest message's `ts`, in microseconds.
};

}  // namespace tests
