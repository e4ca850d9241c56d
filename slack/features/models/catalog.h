// The read models that replicated config declares.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/incident/fold/definition.h"
#include "slack/domain/incident/settings/settings.h"
#include "slack/domain/incident/vocabulary/status_set.h"
#include "slack/features/models/scope.h"
#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/documents.h"

namespace slack::models {

inline const std::string kModelDocumentPrefix = documents::kShared.key(kModelKeyPrefix);

struct DeclaredModel {
  std::string name;
  std::string definition{};  // JSON. Empty for the built-in model, as are the next three.
  std::string set_by{};
  crdt::WallTime set_at{};
  Model model{};
  std::string error{};  // Why this peer does not run the model.
  // Covers everything besides incidents that the results depend on.
  std::uint64_t fingerprint = 0;

  [[nodiscard]] bool built_in() const { return name == kStatsModel; }
};

struct Catalog {
  std::vector<DeclaredModel> models;  // The built-in model, then the others by name.
  Settings settings{};

  [[nodiscard]] const DeclaredModel* find(std::string_view name) const;
};

// A fold or a query keeps the catalog with which it began.
using CatalogPtr = std::shared_ptr<const Catalog>;

// Fails while one of the documents is corrupt.
[[nodiscard]] crdt::Result<CatalogPtr> read_catalog(FeatureContext& context);

}  // namespace slack::models
