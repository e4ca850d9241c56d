// Finds the peers whose files have other settings for a provider or for single sign-on, or none.
//
// Each peer publishes a *mark* of each secret: 16 bits of its hash, too few to confirm a guess.
#pragma once

#include <chrono>
#include <map>
#include <set>
#include <string>

#include "slack/runtime/feature/context.h"
#include "slack/runtime/hooks/hooks.h"

namespace slack::oncall {

// In documents::kSecretMarks, "peer/<letter>" holds the marks of the peer with that letter.
inline constexpr std::chrono::hours kSecretMarksEvery{1};

// Call it that often, and whenever the settings or the document have changed. Further calls store
// nothing. Returns false if no peer's file has ever had such settings.
bool publish_secret_marks(FeatureContext& context);

// Returns the ConfigSection::name of each provider that a member's file sets up, by that member.
[[nodiscard]] std::map<std::string, std::set<std::string>> providers_in_files(const PeerView& peer);

// `used` has the ConfigSection::name of each provider through which someone is paged.
[[nodiscard]] Findings review_secret_marks(const PeerView& peer, const std::set<std::string>& used);

}  // namespace slack::oncall
