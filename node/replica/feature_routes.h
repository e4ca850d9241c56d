// Passes HTTP requests to the handlers of the features' routes.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "node/admin/api.h"
#include "node/replica/feature_host.h"
#include "node/replica/held_replies.h"

namespace node {

class FeatureRoutes {
 public:
  FeatureRoutes(ReplicaCore& core, const FeatureHosts& hosts, HeldReplies& held);

  // The routes on the admin listener.
  [[nodiscard]] const std::vector<slack::Route>& admin_routes() const { return admin_routes_; }

  // Serves a request on the Slack listener or the status listener, whose routes have `access`.
  // Returns false, without replying, for an unknown path.
  bool serve(const HttpRequest& http, slack::Access access);

  // `parts` is the result of the match. REQUIRES that the caller is authorized and the body within
  // its limit. If `respond` is set, it gets the response in place of the client.
  void dispatch(const slack::Route& route, const HttpRequest& http,
                std::vector<std::string_view> parts, const slack::Caller& caller,
                slack::Respond respond);

 private:
  // A successful response waits for the concern, if there is one.
  [[nodiscard]] slack::Respond responder(ExchangeId exchange,
                                         const std::optional<WriteConcern>& concern = {});

  ReplicaCore& core_;
  HeldReplies& held_;
  std::vector<slack::Route> public_routes_;
  std::vector<slack::Route> admin_routes_;
};

}  // namespace node
