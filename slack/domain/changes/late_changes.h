// Applies to a renamed entry what another peer did to it under its former name.
//
// Every peer derives the same result from the same documents, so all of them may write.
#pragma once

#include <string_view>

#include "slack/runtime/feature/context.h"

namespace slack::changes {

// Takes the key of any changed document.
void carry_across_renames(FeatureContext& context, std::string_view key);

}  // namespace slack::changes
