// Finds the peers that have another secret for a provider or for single sign-on.
//
// Each peer publishes a *mark* of each secret: 16 bits of its hash, too few to confirm a guess.
#pragma once

#include <chrono>

#include "slack/runtime/feature/context.h"
#include "slack/runtime/hooks/hooks.h"

namespace slack::oncall {

inline constexpr std::chrono::hours kSecretMarksEvery{1};

// Call it that often, and whenever the settings have changed. Further calls store nothing. Returns
// whether this peer has such a secret.
bool publish_secret_marks(FeatureContext& context);

[[nodiscard]] Findings review_secret_marks(const PeerView& peer);

}  // namespace slack::oncall
