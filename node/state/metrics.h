// A peer's Status for Prometheus.
#pragma once

#include <string>
#include <string_view>

#include "node/state/status.h"

namespace node {

// The text exposition format, version 0.0.4: every metric with its help and its type, and every
// name begins with "muster_". What is not known is left out.
[[nodiscard]] std::string to_prometheus(const Status& status);

// Returns the HELP text of one of the peer's own counters, or "" for a feature's counter.
[[nodiscard]] std::string counter_help(std::string_view counter);

}  // namespace node
