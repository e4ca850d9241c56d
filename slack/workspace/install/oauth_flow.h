// The browser's side of OAuth v2: the redirect to Slack and the callback.
//
// Nothing is stored between the two. The state parameter is a ticket that is valid only together
// with a cookie, so any peer can serve the callback.
#pragma once

#include <string>

#include "slack/runtime/feature/manifest.h"
#include "slack/workspace/feature/slack_feature.h"
#include "slack/workspace/feature/workspaces.h"

namespace slack::install {

class OAuthFlow {
 public:
  // Both arguments must outlive this object.
  OAuthFlow(FeatureContext& context, const Scopes& scopes)
      : context_(context), scopes_(scopes), workspaces_(context) {}

  // Runs one of the two steps below, if OAuth is set up.
  using Step = HandlerOf<OAuthFlow&, const RouteRequest&>;
  void serve(const Step& step, const RouteRequest& request, const Respond& respond);
  [[nodiscard]] RouteResponse redirect(const RouteRequest& request);
  void redeem_code(const RouteRequest& request, const Respond& respond);

 private:
  void accept(const ApiOutcome& outcome, bool for_user, const Respond& respond);
  [[nodiscard]] RouteResponse store(const ApiOutcome& outcome, const Tenant& tenant, bool for_user);
  [[nodiscard]] std::string callback_url() const;

  FeatureContext& context_;
  const Scopes& scopes_;
  Workspaces workspaces_;
};

}  // namespace slack::install
