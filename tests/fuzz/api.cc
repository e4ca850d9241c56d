// Requests to the HTTP API: a method, a target, a cookie and a body, separated by line feeds.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "tests/support/admin_tokens.h"
#include "tests/support/fuzz_target.h"
#include "tests/support/replica_cluster.h"

namespace {

node::HttpReply ask_as_operator(tests::ReplicaCluster& cluster, const std::string& target,
                                const std::string& body = "") {
  node::HttpRequest request = tests::ReplicaCluster::get(target);
  request.method = body.empty() ? "GET" : "POST";
  request.authorization = tests::kOperator;
  request.body = body;
  node::HttpReply reply = cluster.ask(0, request);
  CHECK(reply.status == 200);
  return reply;
}

// Whatever was published, it is text in every public file.
void check_status_files(tests::ReplicaCluster& cluster) {
  const auto page = nlohmann::json::parse(ask_as_operator(cluster, "/api/v1/status/files").body);
  for (const nlohmann::json& file : page.at("files")) {
    const std::string content = file.at("content");
    if (file.at("path").get<std::string>().ends_with(".json")) {
      CHECK(slack::parse_json(content).has_value());
    } else {
      CHECK(!content.contains("<script") && !content.contains("\"javascript:"));
      CHECK(std::ranges::none_of(content, [](unsigned char c) { return c < ' ' && c != '\n'; }));
    }
  }
}

}  // namespace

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
  const bool is_public = request.target.starts_with("/api/v1/status");
  if (is_public) {
    ask_as_operator(cluster, "/apply", R"({"status_page": {"title": "Acme",
        "url": "https://status.test", "components": {"api": "API"}}})");
  }
  const node::HttpReply reply = cluster.ask(0, request);
  if (is_public) check_status_files(cluster);
  CHECK(reply.status >= 200 && reply.status < 500);
  CHECK(reply.content_type != node::kJson || reply.status == 202 ||
        slack::parse_json(reply.body).has_value());
  CHECK(request.cookie.empty() || reply.status >= 400 ||
        request.target.starts_with("/api/v1/openapi.yaml") ||
        request.target.substr(0, request.target.find('?')) == "/api/v1/sign-in" ||
        request.target.starts_with("/api/v1/sign-in/link") || request.body.contains("token"));
}
