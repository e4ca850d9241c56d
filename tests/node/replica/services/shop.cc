#include "tests/node/replica/services/shop.h"

#include <utility>

namespace tests::paging {
namespace {

json shop_file(const std::string& more) {
  json file = json::parse(R"({"people": {"U3": {"contacts": [{"ntfy": "cy"}]}},
      "policies": {"managers": {"steps": [{"notify": [{"person": "U3"}], "wait": "1m"}]}},
      "alerts": {"rules": []}, "services": {"shop": {"policy": "checkout"}}})");
  file.merge_patch(json::parse(more));
  return file;
}

}  // namespace

Shop::Shop(const std::string& more, const std::function<void(slack::AppSettings&)>& configure)
    : Pager(shop_file(more), configure) {
  token = token_for("monitor", "shop");
}

std::string Shop::token_for(const std::string& name, const std::string& service) {
  const std::string drawn = node::draw_token(cluster.rng(), name);
  write("POST", "//admins/grant?wait=all",
        {{"name", name},
         {"role", "alerts"},
         {"service", service},
         {"hash", crdt::to_hex(gossip::view_of(node::hash_token(drawn)))}});
  return "Bearer " + drawn;
}

json Shop::trigger(const std::string& key, const std::string& severity, std::size_t peer) {
  json body{{"title", key}, {"key", key}};
  if (!severity.empty()) body["severity"] = severity;
  json answer = write("POST", "/alerts/generic", body, {token, peer});
  wait(1s);
  return answer;
}

json Shop::recover(const std::string& key, std::size_t peer) {
  json answer =
      write("POST", "/alerts/generic", {{"key", key}, {"status", "resolved"}}, {token, peer});
  wait(1s);
  return answer;
}

node::HttpReply Shop::send_body(const std::string& body, const std::string& source) {
  node::HttpRequest http = request("POST", "/alerts/" + source, {}, {token});
  http.body = body;
  node::HttpReply reply = cluster.ask(0, http);
  wait(1s);
  return reply;
}

json Shop::send_group(const std::vector<json>& alerts, const std::string& group) {
  json answer = write("POST", "/alerts/alertmanager",
                      {{"version", "4"}, {"groupKey", group}, {"alerts", alerts}}, {token});
  wait(1s);
  return answer;
}

json Shop::listed(const std::string& title, std::size_t peer) {
  const json all = read("/alerts?state=all", {.peer = peer});
  for (const json& alert : all.at("alerts")) {
    if (alert.at("title") == title) return alert;
  }
  return {};
}

api::Answer Shop::say(const std::string& title, const std::string& text, const api::Via& via) {
  const std::string id = listed(title, via.peer).at("id");
  api::Answer answer = call("POST", "/alerts/" + id + "/commands", {{"text", text}}, via);
  wait(1s);
  return answer;
}

std::vector<std::string> Shop::news() {
  const std::vector<std::string> all = received();
  return {all.begin() + static_cast<std::ptrdiff_t>(std::exchange(told_, all.size())), all.end()};
}

}  // namespace tests::paging
