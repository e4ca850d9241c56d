// Who is on call in the other products, worked out naively for one instant. It uses none of
// Muster's schedule code.
#pragma once

#include <absl/time/civil_time.h>
#include <absl/time/time.h>

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace tests::migrate {

using Civil = absl::CivilMinute;
using Ids = std::set<std::string>;

enum class Kind : std::uint8_t { kLayers, kShiftBased, kOpsgenie, kWeb, kCalendar };

struct Window {
  int day = 0;  // From 1 for Monday. 0 is every day.
  int from_minute = 0;
  int minutes = 0;
};

// A layer, a rotation, an event or a shift. Times are in the schedule's zone, or UTC for kWeb.
struct Rota {
  Civil anchor;
  std::vector<Ids> people;
  int turn_hours = 7 * 24;  // For events and shifts, the time from one to the next.
  std::vector<Window> windows{};
  std::optional<Civil> from{};
  std::optional<Civil> until{};
  int shift_minutes = 0;  // The rest is for events and shifts.
  std::set<int> days{};
  int shifts_per_member = 1;
  int level = 0;
  int first_index = 0;
};

struct Change {
  absl::Time start;
  absl::Time end;
  std::string who;
  std::string replaced{};  // Of a forwarding, a swap or a shift-based override.
  std::optional<std::size_t> rota{};
};

struct Plan {
  Kind kind;
  std::string zone;
  std::vector<Rota> rotas;  // For kLayers, the first one wins.
  std::vector<Change> changes{};

  [[nodiscard]] absl::TimeZone rules() const;
  [[nodiscard]] absl::Time instant(Civil time) const;
  [[nodiscard]] Ids on_call(absl::Time time) const;
};

// Its times lie on half hours around `near`. Its people are U0 to U5.
[[nodiscard]] Plan random_plan(Kind kind, std::uint64_t seed, const std::string& zone, Civil near);

}  // namespace tests::migrate
