// Gives the grammar the names that Muster shows.
#pragma once

#include <functional>
#include <string>

#include "slack/domain/incident/grammar/grammar.h"
#include "slack/runtime/feature/context.h"

namespace slack::incident {

// For Vocabulary::shown_names. Empty unless the actor is a person. The context must outlive it.
[[nodiscard]] std::function<KnownNames(NameKind)> shown_names_for(FeatureContext& context,
                                                                  const std::string& actor);

}  // namespace slack::incident
