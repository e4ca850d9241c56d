#include "slack/features/models/catalog.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "crdt/base/hash64.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/incident/model/field.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/runtime/feature/documents.h"

namespace slack::models {
namespace {

// Raise this when a release folds or encodes differently. Each peer then replays after its upgrade.
constexpr std::string_view kFoldVersion = "4";

// Lets a filter name a severity by its label. Returns the names that the filter then has.
std::string resolve_severity_labels(Model& model, const Settings& settings) {
  std::string names;
  for (auto& [axis, values] : model.filter) {
    if (axis.dimension != Dimension::kSeverity && axis.dimension != Dimension::kValue) continue;
    for (const Severity& severity : settings.severities) {
      if (values.contains(to_lower(severity.label))) values.insert(severity.name);
    }
    names += json_text(values);
  }
  return names;
}

// Returns the text that the fingerprint covers.
std::string read_definition(DeclaredModel& declared, const Settings& settings) {
  auto model = parse_model(declared.name, declared.definition);
  if (!model) {
    declared.error = model.error().message;
    return {};
  }
  declared.model = *std::move(model);
  nlohmann::json definition = parse_json(declared.definition).value();
  definition.erase("description");
  return json_text(definition) + resolve_severity_labels(declared.model, settings);
}

std::string stats_inputs(const Settings& settings) {
  std::string names;
  for (const Severity& severity : settings.severities) names += severity.name + '>';
  for (const Status& status : settings.statuses.all()) {
    if (status.finished) names += status.name + ' ';
  }
  return names;
}

crdt::Result<void> add_model(FeatureContext& context, DeclaredModel declared,
                             const std::string& inputs, Catalog& catalog) {
  const auto replays = context.version(documents::kReplay.key(declared.name));
  if (!replays) return replays.error();
  declared.fingerprint = crdt::hash64(std::string(kFoldVersion) + inputs) ^ crdt::mix64(*replays);
  const auto running = std::ranges::count(catalog.models, "", &DeclaredModel::error);
  if (declared.error.empty() && static_cast<std::size_t>(running) > kModelsMax) {
    declared.error = "a cluster runs at most " + std::to_string(kModelsMax) + " models";
  }
  catalog.models.push_back(std::move(declared));
  return {};
}

}  // namespace

const DeclaredModel* Catalog::find(std::string_view name) const {
  const auto found = std::ranges::find(models, name, &DeclaredModel::name);
  return found == models.end() ? nullptr : &*found;
}

crdt::Result<CatalogPtr> read_catalog(FeatureContext& context) {
  const auto stored = context.copy_of(kSettingsDocument);
  if (!stored) return stored.error();
  const auto parsed = parse_stored(config_value(*stored), read_settings);
  const Settings& settings = parsed ? *parsed : Settings::standard();
  Catalog catalog{.settings = settings};
  auto added = add_model(context, {std::string(kStatsModel)}, stats_inputs(settings), catalog);
  if (!added) return added.error();
  // Deleted models keep their documents, so there can be more keys than models.
  for (const std::string& key : context.document_keys(kModelDocumentPrefix, {}, SIZE_MAX)) {
    const auto document = context.copy_of(key);
    if (!document) return document.error();
    const std::string name = key.substr(kModelDocumentPrefix.size());
    if (config_value(*document) == "null" || name == kStatsModel) continue;
    const crdt::Leaf& leaf = *entry_values(*document).front();
    DeclaredModel declared{name, leaf.value, leaf.origin.author, time_of(leaf.timestamp)};
    const std::string inputs = read_definition(declared, settings);
    added = add_model(context, std::move(declared), inputs, catalog);
    if (!added) return added.error();
  }
  return std::make_shared<const Catalog>(std::move(catalog));
}

}  // namespace slack::models
