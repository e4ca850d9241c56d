#include "slack/features/models/hooks.h"
#include "slack/runtime/feature/shared_config.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/domain/incident/fold/definition.h"
#include "slack/domain/incident/hooks.h"
#include "slack/features/models/scope.h"

namespace slack::models {
namespace {

crdt::Result<void> validate_model(std::string_view name, std::string_view json) {
  if (json == "null") return {};
  return error_of(parse_model(name, json));
}

void review_models(const ApplyPreview& preview, std::vector<std::string>& warnings) {
  const auto settings = parse_stored(preview.value(kSettingsKey), read_settings);
  if (!settings) return;
  for (const auto& item : child(preview.file, "models").items()) {
    auto model = parse_model(item.key(), json_text(item.value()));
    if (!model) continue;
    const std::string path = "$.models." + item.key() + ".filter.severity";
    for (const std::string& value : model->filter[{Dimension::kSeverity}]) {
      warn_unless_severity(*settings, path, value, warnings);
    }
  }
}

}  // namespace

Hooks model_hooks() {
  return {.shared_keys = {{.key = kModelKeyPrefix,
                           .validate = validate_model,
                           .section = "models",
                           .count_max = kModelsMax,
                           .review = in_one_step<&review_models>}}};
}

}  // namespace slack::models
