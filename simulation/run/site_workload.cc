#include "simulation/run/site_workload.h"

#include <algorithm>
#include <functional>
#include <nlohmann/json.hpp>

#include "simulation/cluster/proxy.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/url.h"

namespace simulation {
namespace {

constexpr int kProxyStops = 4;
constexpr Duration kAddressesSettleWithin = 3min;
constexpr Duration kDeadProxyKnownWithin = 30s;
constexpr Duration kDeadProxyToldWithin = 5min;

}  // namespace

void SiteWorkload::schedule() {
  const Options& options = context_.plan.options;
  if (options.first_day == 0) return;
  context_.cluster.outbound().set_proxies(std::bind_front(&SiteWorkload::pass_on, this));
  for (int i = 0; i < kProxyStops; ++i) {
    const std::string url = site_url_of(random_.below(options.nodes));
    const Time at = random_.between(0us, options.length);
    context_.scheduler.at(at, [this, url] { stopped_.insert(url); });
    context_.scheduler.at(1us + random_.between(at, options.length),
                          [this, url] { stopped_.extract(url); });
  }
}

// A proxy prefers the peer of its site, and otherwise takes the next one that is running.
void SiteWorkload::pass_on(NodeIndex from, const slack::HttpCall& probe,
                           const slack::OnHttpResult& on_result) {
  const std::string url(slack::server_of_url(probe.url));
  const bool is_dead = stopped_.contains(url) || (!reaches_own_site_ && url == site_url_of(from));
  NodeIndex site = 0;
  while (site < context_.cluster.size() && site_url_of(site) != url) ++site;
  pass_probe_on(context_.cluster, context_.scheduler, is_dead ? std::nullopt : std::optional(site),
                probe, on_result);
}

void SiteWorkload::fail(const std::string& detail) {
  context_.verdict.fail({Check::kDeadAddressIsKnown, detail, context_.scheduler.now()});
}

void SiteWorkload::expect_states(const HealedCluster& healed, std::optional<NodeIndex> stopped) {
  for (const NodeIndex peer : healed.peers) {
    const AdminClient::Response answer = read_from(context_, peer, "/sites");
    const nlohmann::json& addresses = slack::child(answer.body, "addresses");
    for (const NodeIndex site : healed.peers) {
      const auto is_right = [&](const nlohmann::json& one) {
        return one.at("url") == site_url_of(site) &&
               one.at("state") == (site == stopped ? "fails" : "works");
      };
      if (std::any_of(addresses.begin(), addresses.end(), is_right)) continue;
      return fail(crdt::concat(name_of(peer), " is wrong about site ", name_of(site), ": ",
                               addresses.dump()));
    }
  }
}

void SiteWorkload::expect_alerts(const HealedCluster& healed, std::optional<NodeIndex> stopped) {
  for (const NodeIndex peer : healed.peers) {
    const AdminClient::Response answer = read_from(context_, peer, "/api/v1/alerts");
    std::vector<std::string> titles;
    for (const nlohmann::json& alert : slack::child(answer.body, "alerts")) {
      const std::string title = slack::string_at(alert, "title");
      if (title.contains("https://")) titles.push_back(title);
    }
    if (stopped ? titles.size() == 1 && titles[0].ends_with(" at " + site_url_of(*stopped))
                : titles.empty())
      continue;
    return fail(name_of(peer) + " has the alerts " + nlohmann::json(titles).dump());
  }
}

void SiteWorkload::audit(const HealedCluster& healed) {
  if (context_.plan.options.first_day == 0 || healed.peers.size() < 2) return;
  const bool is_whole =
      !std::ranges::contains(context_.plan.faults, FaultKind::kBroken, &Fault::kind);
  if (!context_.coverage.runs_unless(!is_whole, Check::kDeadAddressIsKnown)) return;
  healed.pass(kAddressesSettleWithin);
  expect_states(healed, std::nullopt);
  expect_alerts(healed, std::nullopt);

  const NodeIndex site = random_.pick(healed.peers);
  stopped_.insert(site_url_of(site));
  healed.pass(kDeadProxyKnownWithin);
  expect_states(healed, site);
  healed.pass(kDeadProxyToldWithin - kDeadProxyKnownWithin);
  expect_alerts(healed, site);

  stopped_.clear();
  healed.pass(2min);
  expect_states(healed, std::nullopt);
  expect_alerts(healed, std::nullopt);
}

}  // namespace simulation
