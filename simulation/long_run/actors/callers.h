// People who declare an incident, and page a service from it.
#pragma once

#include <string>

#include "simulation/long_run/actors/console.h"
#include "simulation/long_run/check/page_checker.h"

namespace simulation::long_run {

class Callers {
 public:
  Callers(Peer& peer, Console& console, PageChecker& checker)
      : peer_(peer), console_(console), checker_(checker) {}

  // Both return what has happened, or "" if nothing has. There is one such page at a time.
  std::string page(const Event& event);
  std::string resolve_if_due();

 private:
  Peer& peer_;
  Console& console_;
  PageChecker& checker_;
  std::string commands_;  // The path for those of the open incident, or "".
  Time resolves_at_{0};
};

}  // namespace simulation::long_run
