#include "node/cli/proxy/files.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <nlohmann/json.hpp>

#include "node/os/text_file.h"
#include "tests/support/places.h"

namespace {

namespace proxy_files {

using nlohmann::json;
using node::cli::ProxyLayout;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

json peer(const std::string& name, const std::string& site, const std::string& host,
          const std::string& listen = "127.0.0.1", bool has_url = true) {
  return {{"name", name},
          {"site", site},
          {"url", site.empty() || !has_url ? "" : "https://" + site + ".muster.test"},
          {"host", host},
          {"slack_listen", listen + ":8080"},
          {"admin_listen", listen + ":8081"}};
}

// The first peer is on this machine.
crdt::Result<ProxyLayout> layout_of(const std::vector<json>& peers,
                                    const std::vector<std::string>& shared = {},
                                    const std::vector<std::string>& networks = {}) {
  json addresses = json::array();
  for (const json& one : peers) {
    if (!one.value("url", "").empty())
      addresses.push_back({{"url", one["url"]}, {"site", one["site"]}});
  }
  return node::cli::lay_out_proxy(
      {{"peers", peers}, {"addresses", addresses}, {"configured_urls", shared}}, networks);
}

std::vector<std::string> targets_in(const ProxyLayout& layout) {
  std::vector<std::string> targets;
  for (const auto& server : layout.servers) targets.push_back(server.admin + server.url);
  return targets;
}

TEST(ProxyFiles, TheShippedOnesComeFromTheTemplates) {
  for (const auto& [name, text] : node::cli::shipped_proxy_files()) {
    const std::string path = tests::source_dir() + "/node/deploy/" + name;
    if (std::getenv("MUSTER_REWRITE") != nullptr) node::replace_file(path, text).value();
    EXPECT_EQ(node::read_text_file(path).value().text, text)
        << "Run MUSTER_REWRITE=1 ./run test ProxyFiles";
  }
}

TEST(ProxyFiles, AnotherSiteIsReachedThroughItsAddressUnlessItsNetworkIsNamed) {
  const std::vector peers{peer("two", "b", "10.2.0.1"), peer("one", "a", "10.1.0.1", "0.0.0.0"),
                          peer("three", "c", "203.0.113.9", "0.0.0.0"),
                          peer("four", "c", "10.3.0.2", "127.0.0.1", false)};
  const ProxyLayout layout = layout_of(peers).value();
  EXPECT_THAT(layout.urls, ElementsAre("https://b.muster.test"));
  EXPECT_THAT(targets_in(layout),
              ElementsAre("https://a.muster.test", "127.0.0.1:8081", "https://c.muster.test"));
  EXPECT_THAT(layout.servers.back().peers, ElementsAre("four", "three"));
  EXPECT_THAT(layout.warnings, IsEmpty());
  const std::string network = node::cli::parse_private_network(" 10.9.9.9/8").value();
  EXPECT_THAT(targets_in(layout_of(peers, {}, {network}).value()),
              ElementsAre("10.1.0.1:8081", "127.0.0.1:8081", "https://c.muster.test"));
}

TEST(ProxyFiles, APeerThatCannotBeReachedIsLeftOutWithTheReason) {
  json plain = peer("plain", "c", "10.3.0.1", "0.0.0.0");
  plain["url"] = "http://c.muster.test";
  const ProxyLayout layout =
      layout_of({peer("one", "a", "10.1.0.1", "[::]"), peer("near", "a", "10.1.0.2"),
                 peer("open", "a", "fd00::2", "[::]"), plain, json{{"name", "old"}}})
          .value();
  EXPECT_THAT(targets_in(layout), ElementsAre("[::1]:8081", "[fd00::2]:8081"));
  EXPECT_THAT(layout.warnings,
              ElementsAre(HasSubstr("old, because it has not said where it listens"),
                          HasSubstr("near, because this machine cannot reach its listeners"),
                          HasSubstr("plain, because its site has no HTTPS address")));
}

TEST(ProxyFiles, WithoutSitesItServesTheSharedAddress) {
  const std::vector peers{peer("b", "", "10.0.0.2"), peer("a", "", "10.0.0.1", "10.0.0.1")};
  EXPECT_THAT(layout_of(peers).error().message, HasSubstr("no public address"));
  const ProxyLayout layout =
      layout_of(peers, {"https://muster.test", "https://other.test/muster"}).value();
  EXPECT_THAT(layout.warnings, ElementsAre(HasSubstr("has a path")));
  const std::string file = node::cli::caddy_file(layout);
  EXPECT_THAT(file, HasSubstr("\nmuster.test {\n"));
  EXPECT_THAT(file, HasSubstr("to 10.0.0.1:8081 127.0.0.1:8081\n"));
  EXPECT_THAT(file, testing::Not(HasSubstr("X-Muster-Via")));
}

TEST(ProxyFiles, TwoSitesWithOneAddressAreRefused) {
  json pasted = peer("two", "b", "10.2.0.1");
  pasted["site"] = "c";
  EXPECT_THAT(layout_of({pasted, peer("one", "b", "10.1.0.1")}).error().message,
              HasSubstr("sites b and c both have the address https://b.muster.test"));
}

TEST(ProxyFiles, APrivatePeerWithAHostNameMustBeNamed) {
  const std::vector peers{peer("one", "a", "10.1.0.1"), peer("two", "b", "b.lan", "0.0.0.0")};
  EXPECT_THAT(layout_of(peers, {}, {"10.0.0.0/8"})->warnings, ElementsAre(HasSubstr("add b.lan")));
  EXPECT_THAT(targets_in(layout_of(peers, {}, {"b.lan"}).value()),
              ElementsAre("127.0.0.1:8081", "b.lan:8081"));
}

TEST(ProxyFiles, AMistypedNetworkIsRefused) {
  for (const char* text : {"", "10.0.0.0/33", "10.0.0", "10.0.0.0/8 x", "a b"})
    EXPECT_FALSE(node::cli::parse_private_network(text)) << text;
  EXPECT_EQ(node::cli::parse_private_network("fd00::1").value(), "fd00::1/128");
  EXPECT_EQ(node::cli::parse_private_network("b.internal").value(), "b.internal");
}

}  // namespace proxy_files

}  // namespace
