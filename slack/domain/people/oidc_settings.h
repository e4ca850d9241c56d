// The section "oidc" of a peer's configuration. Sign-on and the directory both depend on it.
#pragma once

#include <set>
#include <string>

namespace slack {

// Single sign-on to the console. It is off without an issuer.
struct OidcSettings {
  std::string issuer{};
  std::string client_id{};
  std::string client_secret{};
  std::string user_claim{};  // The claim that holds a Slack user id, if there is one.
  bool trust_email = false;  // Accepts addresses that the provider does not mark as verified.
  std::string email_claim = "email";
  std::set<std::string> sites{};  // Those whose addresses are registered with the provider.

  bool operator==(const OidcSettings&) const = default;
};

}  // namespace slack
