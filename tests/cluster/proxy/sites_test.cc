// Three sites on loopback, each with a peer and the file that `muster proxy` has printed there.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>

#include "tests/cluster/cluster.h"
#include "tests/cluster/proxy/proxy_file.h"

namespace {

class ThreeSites : public testing::TestWithParam<std::string> {
 protected:
  void SetUp() override {
    for (const int site : tests::kThreePeers) {
      const nlohmann::json own{{"name", "site-" + std::to_string(site)}, {"url", url_of(site)}};
      cluster[site].merge_settings({{"site", own}}).value();
    }
    cluster.start_all().value();
    for (const int site : tests::kThreePeers) {
      await("the sites", [&] {
        return cluster[site].admin().ask("GET", "/sites").value()["addresses"].size() == 3;
      });
      start_proxy(site);
    }
    for (const int site : tests::kThreePeers)
      await("a proxy", [&] { return call(site, {"GET", "/readyz"}).status == 200; });
  }

  [[nodiscard]] std::uint16_t port_of(int site) const {
    return ports.at(static_cast<std::size_t>(site - 1));
  }
  [[nodiscard]] std::string url_of(int site) const {
    return "http://" + node::cli::loopback_address(port_of(site));
  }

  // Only what would collide on one machine is changed, and what needs root.
  void start_proxy(int site) {
    const auto printed =
        node::cli::run_cli(cluster, {"proxy", GetParam(), "--config", cluster[site].config()});
    ASSERT_EQ(printed.code, 0) << printed.output;
    std::string text = printed.output;
    const std::string file =
        cluster[site].file(GetParam() == "caddy" ? "Caddyfile" : "haproxy.cfg");
    std::vector<std::string> command{tests::kHaproxyProgram, "-db", "-f", file};
    if (GetParam() == "caddy") {
      tests::substitute(text, ":7180", ":" + std::to_string(port_of(3 + site)));
      tests::substitute(text, "\n[{]\n", "\n{\nadmin off\ndefault_bind 127.0.0.1\n");
      const std::string home = cluster[site].folder();
      command = {"/usr/bin/env", "XDG_CONFIG_HOME=" + home, "XDG_DATA_HOME=" + home};
      command.insert(command.end(), {"caddy", "run", "--config", file});
    } else {
      tests::substitute(text, "(user|group) haproxy", "");
      tests::substitute(text, "log .* local0", "log stdout format raw local0");
      tests::substitute(text, "\n    bind :", "\n    bind 127.0.0.1:");
    }
    node::replace_file(file, text).value();
    proxies.emplace(site, node::ChildProcess::start(command, cluster[site].file("proxy")).value());
  }

  void await(const std::string& what, const std::function<bool()>& condition) const {
    tests::await(cluster, what, condition);
  }

  [[nodiscard]] node::HttpAnswer call(int site, const node::HttpCall& request) const {
    auto answer =
        node::HttpClient("127.0.0.1", port_of(site), tests::kClusterPatience).call(request);
    return answer ? *std::move(answer) : node::HttpAnswer{};
  }

  // Only the peer itself accepts its operator's token, so the status tells which peer has answered.
  [[nodiscard]] bool reaches(int site, int peer, const node::HttpHeaders& more = {}) const {
    const std::string token = node::read_text_file(cluster[peer].store() / "operator.token")->text;
    node::HttpHeaders headers = more;
    headers.emplace_back("Authorization", crdt::concat("Bearer ", node::without_padding(token)));
    return call(site, {"GET", "/api/v1/session", headers}).status == 200;
  }

  [[nodiscard]] std::string state_of(int site, int seen_by) const {
    const auto sites = cluster[seen_by].admin().ask("GET", "/sites").value();
    return sites.at("addresses").at(static_cast<std::size_t>(site - 1)).at("state");
  }

  // The sites' ports, and then those for Caddy's own use.
  std::vector<std::uint16_t> ports = node::cli::free_loopback_ports(6).value();
  tests::LocalCluster cluster = tests::create_cluster({.relayed = true});
  std::map<int, node::ChildProcess> proxies;
};

TEST_P(ThreeSites, AProxyPrefersItsOwnPeerAndOutlivesIt) {
  for (const int site : tests::kThreePeers)
    await("the site's own peer", [&] { return reaches(site, site); });
  EXPECT_EQ(call(1, {"GET", "/status"}).status, 404);

  cluster[1].kill();
  await("another site", [&] { return reaches(1, 2); });
  await("a command", [&] {
    const auto command = tests::sign_command(tests::slash({.text = "add restart it"}));
    return call(1, command).body.contains("restart it");
  });
  await("readiness", [&] { return call(1, {"GET", "/readyz"}).status == 200; });
  cluster[2].kill();
  for (const int site : tests::kThreePeers) await("the survivor", [&] { return reaches(site, 3); });

  cluster[1].start().value();
  await("the site's own peer again", [&] { return reaches(1, 1); });
}

TEST_P(ThreeSites, AllProxiesChooseOneSideButPassNothingOnTwice) {
  cluster.links().isolate(1);
  await("the larger side", [&] { return reaches(1, 2); });
  await("the site's own peer", [&] { return reaches(1, 1, {{"X-Muster-Via", "site-2"}}); });
  cluster.links().isolate(2);
  for (const int site : tests::kThreePeers) await("one peer", [&] { return reaches(site, 1); });
}

TEST_P(ThreeSites, ThePeersNoticeThatAProxyHasStopped) {
  await("the probes", [&] { return state_of(2, 1) == "works"; });
  // A peer that has not reached the address by now has no opinion.
  proxies.at(2).kill();
  await("the failure", [&] { return state_of(2, 1) == "fails"; });
  const auto doctor = node::cli::run_cli(cluster, {"doctor", "--config", cluster[1].config()});
  EXPECT_EQ(doctor.code, 1);
  EXPECT_THAT(doctor.output, testing::HasSubstr(url_of(2) + ", no longer leads to Muster"));
}

INSTANTIATE_TEST_SUITE_P(Printed, ThreeSites, testing::Values("caddy", "haproxy"),
                         [](const auto& proxy) { return proxy.param; });

}  // namespace
