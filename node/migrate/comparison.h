// Compares a Muster schedule with the shifts that another pager has computed.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "slack/domain/oncall/entries/schedule.h"

namespace node::migrate {

using slack::oncall::Interval;

struct RenderedShift {
  Interval time;
  std::string person;  // A handle, or a description of someone who has none.
};

// Shifts may overlap, and may reach beyond the range.
struct Rendering {
  Interval range;
  std::vector<RenderedShift> shifts{};
  bool is_readable = true;

  void add(std::optional<crdt::WallTime> start, std::optional<crdt::WallTime> end,
           const std::string& person);
  [[nodiscard]] bool is_usable() const { return is_readable && range.first < range.second; }
};

struct Difference {
  Interval time;
  std::set<std::string> theirs;
  std::set<std::string> ours;
};

// Returns the times at which the sets of people differ, in order. REQUIRES a usable rendering.
[[nodiscard]] std::vector<Difference> differences(const slack::oncall::Schedule& schedule,
                                                  const Rendering& rendering);

}  // namespace node::migrate
