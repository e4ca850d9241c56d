// Addresses that stand in for real ones, in rehearsals and scenarios.
#pragma once

#include <cstddef>
#include <string>

#include "slack/domain/oncall/contacts/provider.h"

namespace slack::rehearsal {

// Returns a valid address that nobody has. It depends only on the arguments, and differs for each.
[[nodiscard]] std::string invented_address(const oncall::Provider& provider,
                                           const std::string& person, std::size_t index);

}  // namespace slack::rehearsal
