// A key for signing links, derived from a rotated cluster secret.
#pragma once

#include <string>

#include "crdt/base/instant.h"

namespace slack {

struct LinkKey {
  std::string key;
  crdt::WallTime made;
};

}  // namespace slack
