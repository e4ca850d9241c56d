// Personas: a user's display name and picture follow the status emoji.
//
// input/ parses what people supply, model/ stores it and decides what to do, work/ does it in the
// background, follow/ applies a users.json from S3, and front/ serves requests. See
// docs/design/personas.md.
#pragma once

#include <memory>

#include "slack/workspace/feature/slack_feature.h"

namespace slack::persona {

[[nodiscard]] std::unique_ptr<Feature> make_feature();

}  // namespace slack::persona
