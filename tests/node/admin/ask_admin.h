// Sends an admin request to one peer of a ReplicaCluster and returns the reply.
#pragma once

#include <string>
#include <utility>

#include "tests/support/admin_tokens.h"
#include "tests/support/replica_cluster.h"

namespace tests {

inline node::HttpReply ask_admin(ReplicaCluster& cluster, std::size_t peer, std::string method,
                                 const std::string& target, std::string body = "",
                                 std::string authorization = kOperator) {
  node::HttpRequest request = ReplicaCluster::get(target);
  request.method = std::move(method);
  request.authorization = std::move(authorization);
  request.body = std::move(body);
  request.uuid = {cluster.rng().next(), 1};
  return cluster.ask(peer, std::move(request));
}

}  // namespace tests
