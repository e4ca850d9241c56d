// Builds the trace and the storage that a run's settings ask for.
#pragma once

#include "simulation/check/archive.h"
#include "simulation/run/run.h"

namespace simulation {

[[nodiscard]] Trace trace_of(const RunSettings& settings);

// If records expire during the run, `archive` watches every store. It must outlive the result.
[[nodiscard]] Storage storage_of(const Options& options, const RunSettings& settings,
                                 Archive& archive);

}  // namespace simulation
