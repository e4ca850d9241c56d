// Performs an operator's lines about settings, tokens and the API. Each returns its answer.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/demo/interpreter/backend.h"
#include "node/demo/language/contained_settings.h"

namespace node::cli {

// A body for this route may name a peer and a state, in place of a signed entry.
inline constexpr std::string_view kRosterEntriesPath = "/peers/entries";

class OperatorLines {
 public:
  using Report = crdt::Result<std::string>;

  // `cast` gains the people of applied files.
  OperatorLines(ClusterBackend& backend, const Situation& situation, Cast& cast,
                SettingsReader read_settings)
      : backend_(backend), now_(situation), cast_(cast), read_settings_(std::move(read_settings)) {}

  [[nodiscard]] Report perform(const ApplyLine& line);
  [[nodiscard]] Report perform(const ApiLine& line);
  [[nodiscard]] Report perform(const GrantLine& line);
  [[nodiscard]] Report perform(const RevokeLine& line);
  [[nodiscard]] Report perform(const AccessLine& line);

  // Whether there are no samples, or an applied file has had its own services or alert rules.
  [[nodiscard]] bool has_own_routes() const { return has_own_routes_ || !now_.has_samples; }

 private:
  [[nodiscard]] crdt::Result<void> prepare_fakes(int peer, const ContainedSettings& contained);
  [[nodiscard]] Report change_state(int peer, const nlohmann::json& body);

  ClusterBackend& backend_;
  const Situation& now_;
  Cast& cast_;
  SettingsReader read_settings_;
  std::map<std::string, std::vector<std::string>> tokens_;  // By name.
  bool has_own_routes_ = false;
};

}  // namespace node::cli
