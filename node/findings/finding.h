// Collects the results of health checks.
#pragma once

#include "slack/runtime/hooks/finding.h"

namespace node {

using slack::Finding;
using slack::Findings;

inline void append_findings(Findings& all, const Findings& more) {
  all.insert(all.end(), more.begin(), more.end());
}

}  // namespace node
