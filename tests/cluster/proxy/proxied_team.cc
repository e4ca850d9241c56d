#include "tests/cluster/proxy/proxied_team.h"

#include <algorithm>

#include "node/demo/harness/membership.h"

namespace tests {

ProxiedTeam::ProxiedTeam(const std::string& file, int peers)
    : cluster(create_cluster({.peers = peers,
                              .relayed = true,
                              .slack_api_url = slack->url(),
                              .bot_token = node::cli::kDemoToken,
                              .settings = {{"paging", {{"webhook", {{"url", phone.url()}}}}}}})) {
  nlohmann::json setup;
  for (int i = 0; i < kPeople; ++i) {
    const std::string policy = "policy-" + std::to_string(i);
    slack->with([&](auto& api) { api.users().add({.id = person(i)}); });
    setup["people"][person(i)]["contacts"][0]["webhook"] = true;
    setup["policies"][policy]["steps"][0]["notify"][0]["person"] = person(i);
    setup["alerts"]["rules"].push_back({{"match", {{"for", person(i)}}}, {"page", policy}});
  }
  setup["alerts"]["rules"][kPeople]["page"] = "policy-0";
  enable_oauth(cluster, nlohmann::json::object()).value();  // An invitation needs its secret.
  cluster.start_all().value();
  cluster.settle(kClusterPatience).value();
  cluster[1].admin().ask("POST", "/apply", setup).value();
  // A link needs the key that signs pages. A new cluster otherwise makes it in its first seconds,
  // and a side that is cut off before then has one of its own.
  const std::string invitation = "/api/v1/people/" + person(0) + "/invitation";
  cluster[1].admin().ask("POST", invitation, {{"link", true}}).value();
  const nlohmann::json grant{{"name", "team"}, {"role", "operator"}};
  token_ = cluster[1].admin().ask("POST", "/api/v1/tokens", grant).value()["token"];
  std::vector<ProxiedPeer> addresses;
  for (LocalPeer& peer : cluster)
    addresses.push_back({node::cli::loopback_address(peer.slack_port()), peer.admin().address()});
  proxy = std::make_unique<ShippedProxy>(file, addresses, ShippedProxy::Timeouts::kLong);
  heal();
}

void ProxiedTeam::split(const Peers& side, Cut cut) {
  for (const int inside : side) {
    for (int other = 1; other <= cluster.size(); ++other) {
      if (side.contains(other)) continue;
      if (cut == Cut::kReset) {
        cluster.links().cut(inside, other);
      } else {
        cluster.links().set_faults(inside, other, {.held = true});
        cluster.links().set_faults(other, inside, {.held = true});
      }
    }
  }
}

void ProxiedTeam::heal() {
  cluster.links().heal_all();
  await(cluster, "the use of all peers", [&] {
    const Peers all = preferred();
    return std::ssize(all) == cluster.size() && peers_in_use() == all;
  });
  cluster.settle(kClusterPatience).value();
}

ProxiedTeam::Peers ProxiedTeam::preferred() {
  Peers found;
  for (const LocalPeer& peer : cluster) {
    const auto answer = public_client(peer).call({"GET", "/readyz?for=preferred"});
    if (answer && answer->status == 200) found.insert(peer.number());
  }
  return found;
}

ProxiedTeam::Peers ProxiedTeam::peers_in_use() {
  constexpr int kRequestsPerRoute = 10;  // Caddy chooses at random.
  Peers found;
  for (int i = 0; i < kRequestsPerRoute; ++i) {
    found.insert(proxy->peer_of(type("C0PROBE" + std::to_string(++channels_), "help")));
    for (const char* path : {"/api/v1/session", "/api/v1/alerts/none", "/paging/ack"})
      found.insert(proxy->peer_of(proxy->to_console(api_call(path))));
  }
  return found;
}

void ProxiedTeam::await_traffic_within(const Peers& side) {
  const auto is_within = [&] { return std::ranges::includes(side, peers_in_use()); };
  if (!poll_until(is_within, std::chrono::milliseconds(100)))
    throw std::runtime_error("the proxy keeps using other peers" + logs_of(cluster));
}

node::HttpAnswer ProxiedTeam::type(const std::string& channel, const std::string& text,
                                   int who) const {
  return proxy->to_slack(sign_command({.team_id = "T1",
                                       .channel_id = channel,
                                       .user_id = person(who),
                                       .text = text,
                                       .trigger_id = node::cli::fresh_trigger_id()}));
}

node::HttpCall ProxiedTeam::api_call(const std::string& path, const nlohmann::json& body) const {
  return {body.is_null() ? "GET" : "POST",
          path,
          {{"Authorization", "Bearer " + token_}},
          body.is_null() ? "" : body.dump()};
}

}  // namespace tests
