// Enables the injected bug (crdt/base/injected_bugs.h) that MUSTER_PLANT names. Only builds with
// injected bugs link this file.
#include "simulation/plan/injected_bugs.h"

#include <cstdio>
#include <cstdlib>

namespace {

[[maybe_unused]] const bool kBugInjected = [] {
  const char* name = std::getenv("MUSTER_PLANT");
  const auto injected = simulation::inject(name == nullptr ? "" : name);
  if (injected) return true;
  std::fprintf(stderr, "MUSTER_PLANT: %s\n", injected.error().message.c_str());
  std::exit(2);
}();

}  // namespace
