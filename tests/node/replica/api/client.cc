#include "tests/node/replica/api/client.h"

#include <cstdlib>
#include <fstream>

#include "gossip/crypto/noise_keys.h"
#include "slack/base/json/json_reader.h"
#include "slack/features.h"

namespace tests::api {

ApiTeam::ApiTeam(const std::function<void(slack::AppSettings&)>& configure) : Team({}, configure) {
  for (const auto& [id, name] : {std::pair{"U1", "Ann"}, {"U2", "Bob"}, {"U3", "Cy"}}) {
    slack.users().add({.id = id, .name = name, .real_name = name});
  }
}

node::HttpRequest ApiTeam::request(const std::string& method, const std::string& path,
                                   const json& body, const Via& via) {
  node::HttpRequest http =
      ReplicaCluster::get(path.starts_with("//") ? path.substr(1) : "/api/v1" + path);
  http.uuid = {cluster.rng().next(), 1};
  http.method = method;
  http.body = body.is_null() ? "" : body.is_string() ? body.get<std::string>() : body.dump();
  const bool is_token = via.who.starts_with("Bearer") || via.who.starts_with("GenieKey");
  http.authorization = is_token ? via.who : "";
  http.cookie = is_token ? "" : via.who;
  http.idempotency_key = via.key;
  http.csrf = true;
  return http;
}

void log_exchange(const std::string& method, const std::string& path, const json& body,
                  const node::HttpReply& reply) {
  if (const char* log = std::getenv("MUSTER_API_LOG"); log != nullptr && !path.starts_with("//")) {
    static std::ofstream out(log);
    out << slack::json_text({{"method", method},
                             {"target", path},
                             {"request", body},
                             {"status", reply.status},
                             {"type", reply.content_type},
                             {"body", reply.body}})
        << '\n';
  }
}

Answer ApiTeam::call(const std::string& method, const std::string& path, const json& body,
                     const Via& via) {
  const node::HttpRequest http = request(method, path, body, via);
  node::HttpReply reply = cluster.ask(via.peer, http);
  log_exchange(method, path, body, reply);
  json parsed = json::parse(reply.body, nullptr, false);
  return {reply.status, std::move(parsed), std::move(reply)};
}

json ApiTeam::read(const std::string& path, const Via& via) { return write("GET", path, {}, via); }

json ApiTeam::write(const std::string& method, const std::string& path, const json& body,
                    const Via& via) {
  const Answer answer = call(method, path, body, via);
  EXPECT_EQ(answer.status / 100, 2) << method << ' ' << path << ": " << answer.reply.body;
  return answer.body;
}

std::string ApiTeam::declare(const json& body, const Via& via) {
  return "/incidents/" +
         write("POST", "/incidents", body, via)["incident"]["id"].get<std::string>();
}

std::vector<std::string> ApiTeam::titles(const std::string& query, const Via& via) {
  const json page = read("/incidents" + query, via);
  EXPECT_EQ(page["partial"], false);
  std::vector<std::string> found;
  for (const json& incident : page["incidents"]) found.push_back(incident["title"]);
  return found;
}

std::string ApiTeam::finding(const std::string& code, std::size_t peer) {
  std::string text;
  const json report = read("/cluster", {.peer = peer});
  for (const json& one : report["findings"]) {
    if (one["name"] == code) text += one.dump();
  }
  return text;
}

std::string ApiTeam::doctor(const std::string& code, std::size_t peer) {
  std::string text;
  const auto get = [&](const std::string& path) {
    return call("GET", '/' + path, {}, {.peer = peer}).body;
  };
  for (const slack::HealthCheck& check : slack::app_hooks().health_checks) {
    for (const slack::Finding& finding : check.run(get)) {
      if (finding.code == code) text += finding.message + ' ' + finding.remedy;
    }
  }
  return text;
}

std::string ApiTeam::metrics(std::size_t peer) {
  return cluster.ask(peer, ReplicaCluster::get("/metrics")).body;
}

std::string ApiTeam::grant(const std::string& name, const std::string& role) {
  const std::string token = node::draw_token(cluster.rng(), name);
  write("POST", "//admins/grant?wait=all",
        {{"name", name},
         {"role", role},
         {"hash", crdt::to_hex(gossip::view_of(node::hash_token(token)))}});
  return "Bearer " + token;
}

std::string ApiTeam::link_for(const std::string& user) {
  const std::string reply = ir("web", user);
  const std::string start = "<https://console.test/ui/#/link/";
  const std::size_t at = reply.find(start);
  EXPECT_NE(at, std::string::npos) << reply;
  return reply.substr(at + start.size(), reply.find('|', at) - at - start.size());
}

std::string ApiTeam::sign_in(const json& body, std::size_t peer) {
  const Answer answer = call("POST", "/session", body, {"", peer});
  EXPECT_EQ(answer.status, 200) << answer.reply.body;
  const std::string cookie = app::header_of(answer.reply, "Set-Cookie");
  return "theme=dark; " + cookie.substr(0, cookie.find(';'));
}

}  // namespace tests::api
