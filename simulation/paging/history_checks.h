// Checks an alert's history after healing, against what the provider has received.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>

#include "simulation/paging/message_checks.h"

namespace simulation {

// The history names no message that was not delivered. It has each message about only this alert,
// from either side of a partition, whose sender got the answer and has worked ever since.
[[nodiscard]] std::optional<Failure> check_alert_history(const PagingLedger& ledger,
                                                         const std::vector<NodeIndex>& healed,
                                                         const std::string& alert,
                                                         const nlohmann::json& events,
                                                         Coverage& coverage);

}  // namespace simulation
