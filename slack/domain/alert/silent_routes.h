// Finds alerts that a rule or a route silences although its author hardly meant them.
#pragma once

#include <string>

#include "slack/domain/alert/model/routing.h"

namespace slack::alerts {

// Whether the alert is urgent, and is silent only because it lacks a label that the entries which
// page ask for.
[[nodiscard]] bool is_silent_for_lack_of_labels(const AlertConfig& config, const Labels& labels,
                                                const std::string& service);

}  // namespace slack::alerts
