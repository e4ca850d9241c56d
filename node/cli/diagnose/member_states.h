// Fills in what the status of an older peer lacks.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "node/cli/common/admin_client.h"

namespace node::cli {

// Release 0.1.0 reports the roster state of other peers only in GET /peers. Copies it from there
// into the entries of "peers". Makes no request if `status` already has it.
void add_member_states(AdminClient& client, nlohmann::json& status);

}  // namespace node::cli
