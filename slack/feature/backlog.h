// A feature's unfinished work, as shown to operators.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>

namespace slack {

struct Backlog {
  std::size_t waiting = 0;
  // Slack's error code, by "<installation>" or "<installation>/<channel>".
  std::map<std::string, std::string> refused;
  std::set<std::string> missing_scopes;
};

}  // namespace slack
