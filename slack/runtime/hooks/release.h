// The versions of the features that each release announces to its peers.
#pragma once

#include <cstdint>

namespace slack {

struct Release {
  std::uint16_t alerts;  // Every release raises it, so it tells the releases apart.
  std::uint16_t incident;
  std::uint16_t paging;
};

// Rules, settings and playbooks can page, and groups of alerts are kept apart by token. An older
// peer sends every request to a channel's first incident.
inline constexpr Release kRelease03{.alerts = 3, .incident = 3, .paging = 1};
// Has alert records, services and urgency.
inline constexpr Release kRelease04{.alerts = 4, .incident = 3, .paging = 2};
// Keeps the senders of a service's keys apart, has former_senders(), and stores a ReportPattern. An
// older peer would restart each page that a pattern stops.
inline constexpr Release kRelease05{.alerts = 5, .incident = 3, .paging = 2};
// An alert's key can differ from AlertEvent::former_key. A source states its kind.
inline constexpr Release kRelease06{.alerts = 6, .incident = 3, .paging = 2};
// Derives the key that signs links from the cluster secret.
inline constexpr Release kRelease07{.alerts = 7, .incident = 3, .paging = 2};

inline constexpr Release kThisRelease = kRelease07;

}  // namespace slack
