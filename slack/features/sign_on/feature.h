// Signs Slack users in to the console through an OpenID Connect provider, or with a link from an
// operator. See docs/design/security.md.
#pragma once

#include <memory>

#include "slack/runtime/feature/feature.h"

namespace slack::sign_on {

[[nodiscard]] std::unique_ptr<Feature> make_feature();

}  // namespace slack::sign_on
