// An on-call schedule. docs/reference/on-call.md states its format and rules.
//
// A *person* is a PersonId, or "" for nobody.
#pragma once

#include <bitset>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "slack/base/json/read_value.h"
#include "slack/domain/oncall/zone.h"

namespace slack::oncall {

// Exactly one member is not zero.
struct Period {
  std::chrono::hours hours{0};
  std::chrono::months months{0};
};

// Opens on each of its days, and closes at the next `to`.
struct Restriction {
  std::bitset<7> days;  // From Sunday.
  std::chrono::seconds from{0};
  std::chrono::seconds to{0};
  std::optional<std::chrono::weekday> to_day{};
};

struct RotationEdit {
  crdt::WallTime at;
  std::vector<std::string> participants;
};

struct Layer {
  LocalTime start;
  std::optional<LocalTime> end{};
  Period period{};
  std::vector<std::string> participants{};
  std::vector<Restriction> restrictions{};
  bool skip_idle_turns = false;
  std::vector<RotationEdit> edits{};  // Ordered by time.
};

struct Override {
  std::string person;
  crdt::WallTime start;
  crdt::WallTime end;
  std::string replaces{};   // If set, it applies only while that person would be on call.
  std::uint64_t order = 0;  // The greatest wins, and among equals the greatest `id`.
  std::string by{};         // Empty if it is part of the configuration.
  std::string id{};

  static auto fields(auto& self) {
    return std::tie(self.person, self.start, self.end, self.replaces, self.order, self.by);
  }
};

struct Schedule {
  std::string zone = "UTC";
  std::vector<Layer> layers{};
  std::vector<Override> overrides{};
  std::map<std::string, crdt::WallTime> deactivated{};  // By person.
  std::string persona{};  // The emoji whose pair the person on call shows.

  // Everyone whom its layers and overrides name, without repeats.
  [[nodiscard]] std::vector<std::string> people() const;
  void rename_people(const std::function<std::string(const std::string&)>& rename);
};

[[nodiscard]] Schedule read_schedule(const ValueReader& root);

}  // namespace slack::oncall
