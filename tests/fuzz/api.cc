// Requests to the HTTP API: a method, a target, a cookie and a body, separated by line feeds.
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "tests/fuzz/target.h"
#include "tests/support/admin_tokens.h"
#include "tests/support/replica_cluster.h"

FUZZ_TARGET(api) {
  const auto take_line = [&bytes] {
    const std::string_view line = bytes.substr(0, bytes.find('\n'));
    bytes.remove_prefix(std::min(line.size() + 1, bytes.size()));
    return std::string(line);
  };
  node::HttpRequest request = tests::ReplicaCluster::get("");
  request.method = take_line();
  request.target = "/api/v1/" + take_line();
  request.cookie = take_line();
  request.authorization = request.cookie.empty() ? tests::kOperator : "";
  request.body = bytes;
  request.idempotency_key = "key";
  request.csrf = true;
  if (request.target.starts_with("/api/v1/changes")) return;  // It may wait.

  tests::ReplicaCluster cluster(1, 1);
  cluster.type(0, "declare Checkout is down");
  cluster.type(0, "add check the disks <@U2|bob>");
  const node::HttpReply reply = cluster.ask(0, request);
  CHECK(reply.status >= 200 && reply.status < 500);
  CHECK(reply.content_type != node::kJson || slack::parse_json(reply.body).has_value());
  CHECK(request.cookie.empty() || reply.status >= 400 ||
        request.target.starts_with("/api/v1/openapi.yaml") ||
        request.target.substr(0, request.target.find('?')) == "/api/v1/sign-in" ||
        request.target.starts_with("/api/v1/sign-in/link") ||
        request.body.find("token") != std::string::npos);
}
