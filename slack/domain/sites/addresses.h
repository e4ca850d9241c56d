// The cluster's public addresses, whether they work, and which of them a link should use.
// docs/design/sites.md states the rules.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "slack/runtime/feature/context.h"

namespace slack::sites {

// From the best for a link to the worst.
enum class AddressState {
  kWorks,
  kUnproven,  // No peer within reach has ever reached it.
  kDisputed,  // Half of its witnesses fail, or real requests arrive although probes fail.
  kFails,
};

[[nodiscard]] std::string_view to_string(AddressState state);

struct Address {
  std::string url;
  std::string site{};  // Empty for a shared address.
  AddressState state = AddressState::kUnproven;
  bool has_peers = true;              // It is shared, or its site has an active peer within reach.
  std::set<std::string> witnesses{};  // Those within reach.
  // These two are set if most witnesses fail.
  std::optional<crdt::WallTime> failing_since{};
  std::string error{};
};

// Returns the members' site addresses in the order of their sites' names, and then those of
// `shared` that are public. Each URL is listed once.
[[nodiscard]] std::vector<Address> public_addresses(FeatureContext& context, const PeerFacts& facts,
                                                    const std::vector<std::string>& shared);

// Returns the addresses that a link can use now, the best first. That is never empty, and only the
// first can be failing. `usual` is the address from the settings.
[[nodiscard]] std::vector<Address> addresses_for_links(FeatureContext& context,
                                                       const std::string& usual);

// Returns the console's address that `host` names, or else the best one.
[[nodiscard]] std::string working_console_url(FeatureContext& context, std::string_view host = {});

}  // namespace slack::sites
