// An on-call schedule. docs/reference/on-call.md states its format and rules.
//
// A *person* is a PersonId. In an override, "" stands for nobody.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "slack/base/json/read_value.h"
#include "slack/domain/oncall/entries/absence.h"
#include "slack/domain/oncall/entries/hours.h"

namespace slack::oncall {

inline constexpr std::size_t kParticipantsMax = 100;     // Of a layer, and of one turn.
inline constexpr std::size_t kScheduleEntriesMax = 200;  // Of edits and of overrides.
inline constexpr std::size_t kLayerNameCharsMax = 100;

// Exactly one member is not zero.
struct Period {
  std::chrono::hours hours{0};
  std::chrono::months months{0};
};

// Those who are on call together, without repeats. Empty for nobody.
using People = std::vector<std::string>;

struct RotationEdit {
  crdt::WallTime at;
  std::vector<People> participants;

  bool operator==(const RotationEdit&) const = default;
};

struct Layer {
  LocalTime start;
  std::optional<LocalTime> end{};
  Period period{};
  std::vector<People> participants{};
  std::vector<Restriction> restrictions{};
  bool skip_idle_turns = false;
  std::vector<RotationEdit> edits{};  // Ordered by time.
  std::string name{};
  std::string zone{};                           // Empty for that of the schedule.
  std::optional<LocalTime> effective_from{};    // Turns are still counted from `start`.
  std::optional<std::chrono::seconds> lasts{};  // The rest of each turn is empty.
  bool with_previous = false;                   // Its people join those of the layer before it.
};

struct Override {
  std::string person;
  crdt::WallTime start;
  crdt::WallTime end;
  std::string replaces{};   // If set, it applies only while that person would be on call.
  std::uint64_t order = 0;  // The greatest wins, and among equals the greatest `id`.
  std::string by{};         // Empty if it is part of the configuration.
  std::string id{};
  bool adds = false;    // The person joins those who are on call.
  std::string layer{};  // If set, it changes only the layer of that name.
  // The ids of the absences that the person already had when they took this shift themselves.
  std::vector<std::string> despite{};

  // Overrides are applied in this order.
  [[nodiscard]] auto rank() const { return std::tie(order, id); }

  static auto fields(auto& self) {
    return std::tie(self.person, self.start, self.end, self.replaces, self.order, self.by,
                    self.adds, self.despite);
  }
};

struct Shift {
  crdt::WallTime start;
  crdt::WallTime end;
  People people;

  bool operator==(const Shift&) const = default;
};

struct Schedule {
  std::string zone = "UTC";
  std::vector<Layer> layers{};
  std::vector<Override> overrides{};
  std::map<std::string, crdt::WallTime> deactivated{};  // By person.
  std::string persona{};      // The emoji whose pair the person on call shows.
  std::string slack_group{};  // The id or the handle of a user group that follows it.
  bool is_of_next = false;    // Its shifts have the next people of the rotation instead.
  std::map<std::string, std::vector<Absence>> away{};  // By person.
  // Where these have a shift, it counts instead of all of the above. See add_past().
  std::vector<Shift> past{};
  std::vector<Shift> past_of_next{};

  // Everyone whom its layers and overrides name, without repeats.
  [[nodiscard]] std::vector<std::string> people() const;
  // Its own, and those of its layers.
  [[nodiscard]] std::set<std::string> zones() const;
  // Returns the schedule as it would be if nobody were away.
  [[nodiscard]] Schedule as_planned() const;
  // Returns the person's absences, without the shifts that they have taken despite them.
  [[nodiscard]] std::vector<Interval> times_away(const std::string& person) const;
  void rename_people(const std::function<std::string(const std::string&)>& rename);
};

[[nodiscard]] Schedule read_schedule(const ValueReader& root);

}  // namespace slack::oncall
