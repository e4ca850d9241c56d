// What the on-call report needs besides shifts, kept for longer than alerts are. See
// docs/design/history.md.
//
// The document "workload/<month>/<person>" has these paths. Months are in UTC.
//
//   page/<id>            a CountedPage
//   incident/<incident>  the Stints in that incident, if one overlaps the month
//   label                a WorkloadLabel, once the month has ended
//
// "workload/<month>" has the path "closed" once each person of that month has a label.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "slack/domain/oncall/entries/hours.h"
#include "slack/runtime/feature/context.h"

namespace slack::oncall {

using Month = std::chrono::year_month;

inline constexpr std::chrono::months kWorkloadKept{12};  // Besides the present month.

[[nodiscard]] Month month_at(crdt::WallTime time);
[[nodiscard]] Interval times_of(Month month);
[[nodiscard]] std::string month_text(Month month);  // "2026-03"

// The first message of an urgent page that a provider has accepted for the person.
struct CountedPage {
  crdt::WallTime at;
  std::string home;        // The name of its incident, or of its service's pages.
  bool is_hidden = false;  // One of its alerts is private.

  static auto fields(auto& self) { return std::tie(self.at, self.home, self.is_hidden); }
};

// From a person's first action in an open incident until its resolution.
struct Stint {
  crdt::WallTime start;
  std::optional<crdt::WallTime> end{};

  static auto fields(auto& self) { return std::tie(self.start, self.end); }
  bool operator==(const Stint&) const = default;
};

using Stints = std::vector<Stint>;  // In order. Only the last can lack its end.

// How a person appears in the report.
struct WorkloadLabel {
  std::string entry;
  std::string name;
  std::string zone;
  std::vector<std::string> teams;

  static auto fields(auto& self) { return std::tie(self.entry, self.name, self.zone, self.teams); }
};

struct Workload {
  std::map<std::string, CountedPage> pages;  // By id.
  std::map<std::string, Stints> incidents;
  std::optional<WorkloadLabel> label;
};

[[nodiscard]] std::string workload_key(Month month, std::string_view person);
[[nodiscard]] std::string_view person_in_workload_key(std::string_view key);
// Returns the keys of all people in the month.
[[nodiscard]] std::vector<std::string> workload_keys(DocumentReader& store, Month month);
[[nodiscard]] Workload read_workload(const crdt::Document& document);

// Does nothing if the page has been counted. `id` stands for the page and the person.
void count_page(FeatureContext& context, const std::string& person, std::uint64_t id,
                const CountedPage& page);

[[nodiscard]] Stints stored_stints(FeatureContext& context, Month month, const std::string& person,
                                   const std::string& incident);
// Removes them if none overlaps the month. Writes nothing if that is what is stored.
void store_stints(FeatureContext& context, Month month, const std::string& person,
                  const std::string& incident, const Stints& stints);

// Does nothing if the person has a label for that month.
void store_label(FeatureContext& context, Month month, const std::string& person,
                 const WorkloadLabel& label);
[[nodiscard]] bool is_closed(FeatureContext& context, Month month);
void mark_closed(FeatureContext& context, Month month);

void erase_workload(crdt::Edit& edit);

}  // namespace slack::oncall
