// A service owns alerts. It says whom they page, which are urgent, and which open an incident.
// See docs/reference/on-call.md.
#pragma once

#include <bitset>
#include <chrono>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "slack/base/json/read_value.h"
#include "slack/domain/oncall/zone.h"

namespace slack::oncall {

inline constexpr std::string_view kServiceKeys = "incident/services/";

// They open on each of their days, and close at the next `to`.
struct Hours {
  std::string zone = "UTC";
  std::bitset<7> days{};  // From Sunday.
  std::chrono::seconds from{0};
  std::chrono::seconds to{0};

  // Returns `time` if they are open then.
  [[nodiscard]] crdt::WallTime next_opening(const ZoneLookup& zones, crdt::WallTime time) const;
};

// Names or labels of severities, in lower case. Absent for the default.
using SeverityNames = std::optional<std::vector<std::string>>;

struct Service {
  std::string policy{};   // Or a schedule.
  std::string channel{};  // Empty for none.
  SeverityNames urgent{};
  SeverityNames incident{};
  std::optional<Hours> hours{};
  // An alert ends if its sender has not reported it for this long.
  std::optional<std::chrono::seconds> close_after{};
  std::set<std::string> rooms{};  // Each a PersonId. They are told of each page.
};

[[nodiscard]] Service read_service(const ValueReader& root);

}  // namespace slack::oncall
