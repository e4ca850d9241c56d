#include "slack/features.h"

#include "slack/incident/board/feature.h"
#include "slack/incident/feature.h"

namespace slack {

Features make_features() {
  Features features;
  features.push_back(incident::make_feature());
  features.push_back(incident::make_board_feature());
  return features;
}

std::set<std::string_view> bot_scopes() {
  std::set<std::string_view> scopes;
  for (const auto& feature : make_features()) {
    const Manifest manifest = feature->manifest();
    scopes.insert(manifest.bot_scopes.begin(), manifest.bot_scopes.end());
  }
  return scopes;
}

}  // namespace slack
