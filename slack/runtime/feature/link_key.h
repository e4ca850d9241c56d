// A key for signing links, derived from a cluster secret.
#pragma once

#include <string>

#include "crdt/base/instant.h"

namespace slack {

struct LinkKey {
  std::string key;
  crdt::WallTime made{};  // By a rotation. Zero for the first secret.
};

}  // namespace slack
