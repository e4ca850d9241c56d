// Renders a peer's Status for Prometheus.
#pragma once

#include <string>
#include <string_view>

#include "node/state/status.h"

namespace node {

// Returns the text exposition format, version 0.0.4. Every metric has HELP and TYPE lines, and a
// name that starts with "muster_". Unknown values are omitted.
[[nodiscard]] std::string to_prometheus(const Status& status);

// Returns the HELP text of one of the peer's own counters, or "" for a feature's counter.
[[nodiscard]] std::string counter_help(std::string_view counter);

}  // namespace node
