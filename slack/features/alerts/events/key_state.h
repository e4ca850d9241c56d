// What the cluster remembers about the key of a sender's events. It holds no alert text.
//
// The document alert/k/<hash> has these paths:
//
//   l/<name>  a Listing, for each of the key's latest firings
//   end       the time of the latest resolution
#pragma once

#include <string>
#include <vector>

#include "slack/features/alerts/group.h"

namespace slack::alerts {

inline constexpr std::string_view kKeyStatePrefix = "alert/k/";

// Where one firing of the key is listed: in the key's own group, or in a storm's summary.
struct Listing {
  crdt::WallTime start;
  std::uint64_t fingerprint = 0;
  std::string group;
  std::string incident;
  std::string actor;
  crdt::WallTime triggered;  // By the latest trigger.
  std::string severity;      // The highest that a trigger demanded.

  static auto fields(auto& self) {
    return std::tie(self.start, self.fingerprint, self.group, self.incident, self.actor,
                    self.triggered, self.severity);
  }

  [[nodiscard]] FiringId id() const { return {start, fingerprint}; }
};

// All times are in whole milliseconds.
struct KeyState {
  std::string key;                  // Of the document.
  std::vector<Listing> listings{};  // By their latest trigger.
  crdt::WallTime end{};

  [[nodiscard]] crdt::WallTime triggered() const {
    return listings.empty() ? crdt::WallTime() : listings.back().triggered;
  }
  [[nodiscard]] bool firing() const { return triggered() > end; }
};

// Fails while the document is corrupt.
[[nodiscard]] crdt::Result<KeyState> load_key_state(FeatureContext& context,
                                                    const std::string& key);

// Both return false if the change could not be stored.
[[nodiscard]] bool store_listing(FeatureContext& context, const KeyState& state,
                                 const Listing& listing);
[[nodiscard]] bool store_end(FeatureContext& context, const KeyState& state);

}  // namespace slack::alerts
