// The documents of OpenID Connect's code flow (Core 1.0, section 3.1; Discovery 1.0).
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "crdt/base/instant.h"
#include "crdt/base/result.h"
#include "slack/domain/people/oidc_settings.h"
#include "slack/runtime/feature/settings.h"

namespace slack::sign_on {

struct OidcProvider {
  std::string issuer;  // As the provider spells it.
  std::string authorization_endpoint;
  std::string token_endpoint;
  std::string userinfo_endpoint;  // May be empty.
  bool takes_basic_auth = true;
};

[[nodiscard]] std::string discovery_url(const OidcSettings& settings);
[[nodiscard]] crdt::Result<OidcProvider> read_discovery(const nlohmann::json& document,
                                                        const OidcSettings& settings);

struct ExpectedToken {
  std::string issuer;
  std::string client_id;
  std::string nonce;
  crdt::WallTime now;
};

// Returns the claims of a signed token without checking anything, or null.
[[nodiscard]] nlohmann::json claims_in(std::string_view token);

// Returns the token's claims. REQUIRES a token that came straight from the token endpoint: the
// connection to it takes the place of the signature check (Core 1.0, 3.1.3.7).
[[nodiscard]] crdt::Result<nlohmann::json> read_id_token(std::string_view token,
                                                         const ExpectedToken& expected);

}  // namespace slack::sign_on
