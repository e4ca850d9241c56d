// Passes HTTP requests to the features whose manifests list their routes.
#pragma once

#include <cstddef>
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

  // The routes on the admin listener. They have no handler of their own.
  [[nodiscard]] const std::vector<AdminRoute>& admin_routes() const { return admin_routes_; }

  // Serves a request on the Slack listener or the status listener, whose routes have `access`.
  // Returns false, without replying, for an unknown path.
  bool serve(const HttpRequest& http, slack::Access access);

  // Serves a request that matched the route with the given AdminRoute::feature_route. `parts` is
  // the result of the match. REQUIRES that the caller is authorized and the body within its limit.
  void dispatch(std::size_t feature_route, const HttpRequest& http,
                std::vector<std::string_view> parts, const slack::Caller& caller);

 private:
  struct Hosted {
    FeatureHost* host = nullptr;
    const slack::Route* route = nullptr;
  };

  // A successful response waits for the concern, if there is one.
  [[nodiscard]] slack::Respond responder(ExchangeId exchange,
                                         const std::optional<WriteConcern>& concern = {});

  ReplicaCore& core_;
  HeldReplies& held_;
  std::vector<Hosted> routes_;
  std::vector<AdminRoute> admin_routes_;
};

}  // namespace node
