// Passes HTTP requests to the features whose manifests list their routes.
#pragma once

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

  // Returns false, without replying, if no feature has the path on the request's listener.
  // REQUIRES that the admin API has authorized a request on the admin listener.
  bool serve(const HttpRequest& http, const slack::Caller& caller = {});

 private:
  void dispatch(FeatureHost& host, const slack::Route& route, const HttpRequest& http,
                const slack::Caller& caller);

  ReplicaCore& core_;
  const FeatureHosts& hosts_;
  HeldReplies& held_;
  std::vector<AdminRoute> admin_routes_;
};

}  // namespace node
