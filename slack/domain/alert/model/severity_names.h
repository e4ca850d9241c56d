// Lets a condition that names a severity hold under that severity's other names, so that one for
// SEV1 takes an alert that says "critical".
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "slack/domain/alert/model/rules.h"
#include "slack/domain/oncall/service.h"

namespace slack::alerts {

// Returns the usual words for the severity at this position, such as "critical" and "p1" for 0.
[[nodiscard]] std::vector<std::string_view> severity_words_at(std::size_t position);

// Both return a copy in which each condition that names `severity` also lists the alert's own word
// for it, or nothing if none changes. `severity` may be null.
//
// An entry stays as it is if a later one differs only in listing that word, as P1 does from P0.
[[nodiscard]] std::optional<Rules> with_alerts_word(const Rules& rules, const Settings& settings,
                                                    const Severity* severity, const Labels& labels);
[[nodiscard]] std::optional<oncall::Service> with_alerts_word(const oncall::Service& service,
                                                              const Settings& settings,
                                                              const Severity* severity,
                                                              const Labels& labels);

}  // namespace slack::alerts
