// Gives the grammar the names that Muster shows.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "slack/domain/incident/grammar/grammar.h"
#include "slack/runtime/feature/context.h"

namespace slack::incident {

// For Vocabulary::shown_names. A guest is told no names. The context must outlive it.
[[nodiscard]] std::function<const KnownNames&(NameKind)> shown_names_for(FeatureContext& context,
                                                                         const std::string& actor);

// For Vocabulary::label_choices. The context must outlive it.
[[nodiscard]] std::function<std::map<std::string, std::vector<std::string>>()> label_choices_for(
    FeatureContext& context);

}  // namespace slack::incident
