// Real peers page, also when the one that was sending is gone.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/deployment.h"
#include "tests/support/webhook_phone.h"

namespace {

TEST(RealPaging, GoesOnWhenTheSendingPeerIsKilled) {
  tests::WebhookPhone phone;
  const auto slack = node::cli::DemoSlack::open().value();
  tests::Deployment cluster({.api_url = slack->url(), .bot_token = node::cli::kDemoToken});
  tests::await_convergence(cluster);
  // The path of a page's request names its sender.
  for (const std::size_t peer : tests::Deployment::kPeers) {
    cluster.kill(peer);
    const std::string url = phone.url() + '/' + std::to_string(peer);
    cluster.merge_settings(peer, {{"paging", {{"webhook", {{"url", url}}}}}});
    cluster.start(peer);
  }
  const auto post = [&](std::size_t peer, const std::string& path, const char* body) {
    cluster.admin_client(peer).ask("POST", path, nlohmann::json::parse(body)).value();
  };
  tests::await_convergence(cluster);
  post(0, "/apply", R"({
      "people": {"ann": {"contacts": [{"webhook": true}]},
                 "bob": {"contacts": [{"webhook": true}]}},
      "policies": {"shop": {"steps": [{"notify": [{"person": "ann"}], "wait": "3s"},
                                      {"notify": [{"person": "bob"}], "wait": "1h"}]}},
      "alerts": {"rules": [{"page": "shop"}]}})");
  post(0, "/api/v1/alerts/generic?wait=all&timeout=30s", R"({"title": "Disk"})");
  const std::size_t sender = std::stoul(phone.await("P-ann", "Disk").value("path", "").substr(1));
  cluster.kill(sender);

  const std::size_t survivor = (sender + 1) % 3;
  const node::HttpCall press =
      tests::WebhookPhone::acknowledgement_of(phone.await("P-bob", "Disk"));
  EXPECT_THAT(cluster.deliver(survivor, press), testing::HasSubstr("Acknowledged"));
  post(survivor, "/api/v1/alerts/generic", R"({"title": "Queue"})");
  EXPECT_NE(phone.await("P-ann", "Queue")["path"], '/' + std::to_string(sender));
}

TEST(RealPaging, TheDemoPagesAndTakesCommandsAsInTheReadme) {
  tests::Process demo({tests::muster_binary(), "demo"});
  demo.type(
      "alert 1\ndm ann\nexpect SEV1: 2 alerts: HighErrorRate\n"
      "2> /ir ack\nexpect This covers HighErrorRate\n"
      "2> /ir add roll back the deploy @bob\nexpect #1 roll back the deploy · !assigned · @bob\n"
      "@bob 3> /ir done 1\nexpect #1 roll back the deploy · !done · @bob\n");
  demo.end_input();
  EXPECT_EQ(demo.finish(), 0) << demo.output();
}

}  // namespace
