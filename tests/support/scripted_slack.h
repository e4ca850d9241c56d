// ScriptedSlack: channels of a workspace as the Web API changes them, for tests that say what goes
// wrong and when.
//
// Shape    answer() does what a call asks, unless the script says otherwise.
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
  std::string effect;  // The id in its metadata.
  bool pinned = false;
};

class ScriptedSlack {
 public:
  enum class Fault {
    kNone,
    kAnswerLost,   // It is done, and nobody hears of it.
    kCallLost,     // It is not done, and nobody hears of that.
    kRateLimited,  // 429, for `retry_after`.
  };

  [[nodiscard]] node::ApiAnswer answer(const node::ApiCall& call);

  crdt::WallTime now;          // By which messages are named.
  Fault fault = Fault::kNone;  // Of the next call alone.
  std::chrono::seconds retry_after{10};
  std::string refusal;  // Slack's word for all calls; empty: they are done.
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
  std::int64_t last_micros_ = 0;  // Of the latest message's name.
};

}  // namespace tests
