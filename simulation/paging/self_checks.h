// Checks the alerts that Muster raises about itself.
//
// 1. They page only the fallback, because the plans have no operator.
// 2. One about pages follows a message that has failed, and one about peers follows a fault.
// 3. Only lost pages and a lone peer are urgent.
// 4. None about peers still fires once all members have been linked for two minutes.
#pragma once

#include "simulation/paging/message_checks.h"

namespace simulation {

[[nodiscard]] std::optional<Failure> check_self_messages(const PagingLedger& ledger);
[[nodiscard]] std::optional<Failure> check_listed_self_alerts(const PagingLedger& ledger,
                                                              const ListedAttentions& listed);

}  // namespace simulation
