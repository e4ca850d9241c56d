// The parts of a stored JSON value that this release does not understand.
//
// ValueReader fills it, and treats the parts as absent. parse_stored() is the only other user.
#pragma once

#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "slack/base/json/value_reader.h"

namespace slack {

struct SkippedParts {
  // An item of a list is first read as null, so that the other items keep their places. If null is
  // not valid there either, the item is left out.
  enum class Treatment { kNull, kLeftOut };

  struct Reason {
    std::string path;
    std::string text;  // Starts with a JSON path, which can be below `path`.
  };

  std::map<const nlohmann::json*, Treatment> parts;  // By address. Never iterate over it.
  std::vector<Reason> reasons;

  // The innermost existing value to which the reader's error refers, and that value's path.
  const nlohmann::json* invalid = nullptr;
  std::string invalid_path;

  std::vector<ValueWarning> warnings;  // About the parts that are understood.
};

}  // namespace slack
