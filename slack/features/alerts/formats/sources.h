// Reads the body of a delivery: finds out which monitor has sent it, and applies its mapping.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "slack/features/alerts/formats/monitors.h"

namespace slack::alerts {

inline constexpr std::size_t kListedEventsMax = 1000;  // In one body.

// A group of alerts, or else an event.
struct SentItem {
  std::string source;
  AlertEvent event{};
  std::optional<Payload> group{};
};

// One item of a list can be unreadable while the others are not.
struct SentBody {
  std::vector<SentItem> items{};
  std::vector<std::string> recipients{};  // Of an e-mail message.
  std::string from{};                     // Its sender's address, in lower case.
  std::string error{};
  std::string unread{};          // The part of the body that the error is about.
  bool has_other_bytes = false;  // See charset.h.
};

// Makes an e-mail message's alerts wake nobody, and keeps them apart from all that do.
void make_quiet(SentBody& sent, const std::string& reason);

struct Sources {
  std::map<std::string, Mapping, std::less<>> declared{};  // Each replaces a monitor of its name.
  std::set<std::string, std::less<>> corrupt{};

  // Returns nullptr if there is no such source.
  [[nodiscard]] const Mapping* find(std::string_view source) const;
  // `source` is the one that the address names. REQUIRES find(source).
  [[nodiscard]] SentBody read(std::string_view source, std::string_view body) const;
};

}  // namespace slack::alerts
