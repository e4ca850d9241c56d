// The released binary that the upgrade tests start from.
#pragma once

#include <cstdlib>
#include <stdexcept>
#include <string>

#include "tests/cluster/cluster.h"

namespace tests {

inline std::string released_binary() {
  const char* path = std::getenv("MUSTER_RELEASED_BINARY");
  if (path != nullptr) return path;
  throw std::runtime_error("MUSTER_RELEASED_BINARY is not set; use ./run upgrade-test");
}

// Release 0.1.0 has only tasks and boards. It stores and forwards other data without using it.
inline bool released_has_only_tasks() {
  return checked_output({released_binary(), "--version"}).starts_with("muster 0.1.");
}

// Release 0.3.0 added paging, alert sources, postmortems, series of incidents and followed files.
inline bool released_has_paging() {
  return !released_has_only_tasks() &&
         !checked_output({released_binary(), "--version"}).starts_with("muster 0.2.");
}

// Release 0.4.0 added alerts' own records, services, people without Slack and the status page.
inline bool released_has_services() {
  return released_has_paging() &&
         !checked_output({released_binary(), "--version"}).starts_with("muster 0.3.");
}

// Release 0.5.0 added alerts' histories and silences, renames and the cluster's providers.
inline bool released_has_histories() {
  return released_has_services() &&
         !checked_output({released_binary(), "--version"}).starts_with("muster 0.4.");
}

// Release 0.6.0 added absences, labels, the cluster's settings and the replacement of operator
// keys. It is the only one from which a rolling upgrade is promised.
inline bool released_is_previous() {
  return checked_output({released_binary(), "--version"}).starts_with("muster 0.6.");
}

}  // namespace tests
