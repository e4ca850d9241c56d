// The checks of `muster doctor` that dial peers to find out why a link is missing.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>

#include "node/cli/common/admin_client.h"
#include "node/cli/diagnose/doctor_report.h"
#include "node/config/config.h"

namespace node::cli {

// `status` is that of the running peer behind `client`. Without `config`, unlinked peers are
// reported but not dialled. Blocks for a few seconds per unlinked peer.
void examine_links(const std::optional<Config>& config, const nlohmann::json& status,
                   AdminClient& client, DoctorReport& report);

}  // namespace node::cli
