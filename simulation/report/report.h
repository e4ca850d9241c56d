// Formats a run's Report, as JSON for the parent process and as text for people.
#pragma once

#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"
#include "simulation/plan/plan.h"
#include "simulation/run/run.h"

namespace simulation {

// Returns one line. Omits the digests of single steps.
[[nodiscard]] std::string to_json(const Report& report);
[[nodiscard]] crdt::Result<Report> parse_report(std::string_view json);
[[nodiscard]] nlohmann::json to_json(const std::vector<PagedAlert>& alerts);

// "1 seed", "2 seeds".
[[nodiscard]] std::string plural(std::uint64_t count, const std::string& noun);

// Returns "3 alerts, 2 paged, 1 answered; from alert to page ...".
[[nodiscard]] std::string summary_of(const std::vector<PagedAlert>& alerts);
// Returns "seed 7: 5 nodes for 10:00.000000, ...", and a second line if the run has paged alerts.
[[nodiscard]] std::string summary_of(const Report& report);

// Returns "safety: <property> [<code>]".
[[nodiscard]] std::string headline_of(const Failure& failure);

// Returns "<headline> (seed 7, commit 1234abc, at 3:07.250000): <detail>".
[[nodiscard]] std::string line_of(const Failure& failure, std::uint64_t seed,
                                  std::string_view commit);

// Describes each step of the plan in a sentence.
[[nodiscard]] std::string story_of(const Plan& plan);

// Lists each coverage point with its count, in ascending order.
[[nodiscard]] std::string table_of(const Coverage& coverage);

// Lists how often each check ran and was excused.
[[nodiscard]] std::string check_table_of(const Coverage& coverage);

}  // namespace simulation
