// Keeps this peer from asking a provider that has refused it, or has asked for a pause.
//
// A provider's Retry-After is stored below "pause" in the document of its outbox, and holds for all
// peers. A refused login or a quota can be particular to one peer, so each keeps that pause itself.
// A pause is for all of the provider's contacts, unless it limits each address.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>

#include "slack/domain/oncall/contacts/provider.h"
#include "slack/features/paging/scope.h"

namespace slack::paging {

class Throttle {
 public:
  struct Pause {
    crdt::Instant ask_again_at;  // No later than its end, since new settings or a test can end it.
    std::string reason;
  };

  explicit Throttle(FeatureContext& context) : context_(context) {}

  [[nodiscard]] std::optional<Pause> pause_of(const Contact& contact);
  // Whether as many requests are under way as the provider allows.
  [[nodiscard]] bool is_busy(const Provider& provider) {
    return requests_[&provider] >= provider.requests_max;
  }

  // Call both for each request. A success ends this peer's own pause.
  void begin(const Provider& provider) { ++requests_[&provider]; }
  void end(const Contact& contact, const SendResult& result);
  // For a request that is no message. Only a rate limit says anything about messages.
  void end(const Contact& contact, const HttpResult& result);

  // For a test page that the provider has accepted.
  void end_shared_pause(const Contact& contact);
  // Ends this peer's own pauses, because its settings have changed.
  void reset() { own_pauses_.clear(); }

 private:
  struct OwnPause {
    std::chrono::seconds length{0};
    crdt::Instant until = crdt::Instant::min();
    std::string error{};
  };

  // Returns the time left, or zero.
  [[nodiscard]] std::chrono::milliseconds shared_pause(const Contact& contact);

  FeatureContext& context_;
  std::map<const Provider*, std::size_t> requests_;
  std::map<std::string, OwnPause> own_pauses_;  // By the path. Each is the last since a success.
};

}  // namespace slack::paging
