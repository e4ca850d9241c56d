// Runs OpenID Connect's code flow.
//
// The flow's only state is a random cookie, from which `state`, `nonce` and the PKCE verifier
// derive. Any peer can therefore finish a flow that another has started.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>

#include "slack/domain/people/oidc_settings.h"
#include "slack/domain/sites/place.h"
#include "slack/features/sign_on/oidc.h"
#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/route.h"

namespace slack::sign_on {

inline constexpr std::string_view kOidcStartPath = "/api/v1/oidc/start";
inline constexpr std::string_view kOidcCallbackPath = "/api/v1/oidc/callback";

class OidcFlow {
 public:
  static constexpr std::size_t kRequestsMax = 16;  // Anyone can start a flow.

  explicit OidcFlow(FeatureContext& context) : context_(context) {}

  // Both REQUIRE a configured issuer.
  void start(const RouteRequest& request, const Respond& respond);
  void finish(const RouteRequest& request, const Respond& respond);

 private:
  // What a callback's steps share.
  struct Attempt {
    OidcSettings settings;
    std::string secret;  // The cookie's value.
    Respond respond;
    std::string host;  // Of the browser's request.
    OidcProvider provider{};
  };

  using Step = std::function<void(const nlohmann::json&)>;

  // Runs `next` with the response's JSON, or ends the attempt. `second_try` follows a refusal of
  // the client.
  void ask_provider(const Attempt& attempt, HttpCall call, Step next,
                    std::optional<HttpCall> second_try = {});
  void discover(Attempt attempt, const std::function<void(const Attempt&)>& next);
  void redirect(const Attempt& attempt) const;
  void redeem_code(const Attempt& attempt, const std::string& code);
  void take_tokens(const Attempt& attempt, const nlohmann::json& tokens);
  void sign_in(const Attempt& attempt, const nlohmann::json& claims);
  void fail(const Attempt& attempt, int status, const std::string& reason);
  // Sends a browser from an unregistered site to an address that the provider accepts.
  [[nodiscard]] RouteResponse leave_site(const sites::Place& place) const;
  [[nodiscard]] std::string callback_url(const Attempt& attempt) const;

  FeatureContext& context_;
  std::size_t requests_ = 0;  // In flight.
  std::optional<OidcProvider> provider_;
  std::string provider_url_;  // The configured issuer for which provider_ was read.
  crdt::Instant provider_until_;
};

}  // namespace slack::sign_on
