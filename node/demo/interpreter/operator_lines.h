// Performs an operator's lines about settings and tokens. Each returns the answer to print.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "node/demo/interpreter/backend.h"
#include "node/demo/language/contained_settings.h"

namespace node::cli {

class OperatorLines {
 public:
  using Report = crdt::Result<std::string>;

  // `cast` gains the people of applied files.
  OperatorLines(ClusterBackend& backend, Cast& cast, SettingsReader read_settings)
      : backend_(backend), cast_(cast), read_settings_(std::move(read_settings)) {}

  [[nodiscard]] Report perform(const ApplyLine& line);
  [[nodiscard]] Report perform(const GrantLine& line);
  [[nodiscard]] Report perform(const RevokeLine& line);
  [[nodiscard]] Report perform(const AccessLine& line);

  // Whether an applied file has had its own services or alert rules.
  [[nodiscard]] bool has_own_routes() const { return has_own_routes_; }

 private:
  ClusterBackend& backend_;
  Cast& cast_;
  SettingsReader read_settings_;
  std::map<std::string, std::vector<std::string>> tokens_;  // By name.
  bool has_own_routes_ = false;
};

}  // namespace node::cli
