// Real peers page, also when the one that was sending is gone.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/cluster/cluster.h"
#include "tests/support/webhook_phone.h"

namespace {

TEST(RealPaging, GoesOnWhenTheSendingPeerIsKilled) {
  tests::WebhookPhone phone;
  const auto slack = node::cli::DemoSlack::open().value();
  tests::LocalCluster cluster = tests::start_invited({.slack_api_url = slack->url()});
  tests::await_convergence(cluster);
  // The path of a page's request names its sender.
  for (const int peer : tests::kThreePeers) {
    cluster[peer].kill();
    const std::string url = phone.url() + '/' + std::to_string(peer);
    cluster[peer].merge_settings({{"paging", {{"webhook", {{"url", url}}}}}}).value();
    cluster[peer].start().value();
  }
  const auto post = [&](int peer, const std::string& path, const char* body) {
    cluster[peer].admin().ask("POST", path, nlohmann::json::parse(body)).value();
  };
  tests::await_convergence(cluster);
  post(1, "/apply", R"({
      "people": {"ann": {"contacts": [{"webhook": true}]},
                 "bob": {"contacts": [{"webhook": true}]}},
      "policies": {"shop": {"steps": [{"notify": [{"person": "ann"}], "wait": "3s"},
                                      {"notify": [{"person": "bob"}], "wait": "1h"}]}},
      "alerts": {"rules": [{"page": "shop"}]}})");
  post(1, "/api/v1/alerts/generic?wait=all&timeout=30s", R"({"title": "Disk"})");
  const int sender = std::stoi(phone.await("P-ann", "Disk").value("path", "").substr(1));
  cluster[sender].kill();

  const int survivor = sender % 3 + 1;
  const node::HttpCall press =
      tests::WebhookPhone::acknowledgement_of(phone.await("P-bob", "Disk"));
  EXPECT_THAT(tests::deliver_to(cluster[survivor], press), testing::HasSubstr("Acknowledged"));
  post(survivor, "/api/v1/alerts/generic", R"({"title": "Queue"})");
  EXPECT_NE(phone.await("P-ann", "Queue")["path"], '/' + std::to_string(sender));
}

TEST(RealPaging, TheDemoPagesAndTakesCommandsAsInTheReadme) {
  tests::Process demo({tests::muster_binary(), "demo"});
  demo.type(
      "alert 1\ndm ann\n"
      "expect SEV1 checkout: Checkout fails for more than 5% of requests (2 alerts)\n"
      "2> /ir ack\nexpect This covers HighErrorRate\n"
      "2> /ir add roll back the deploy @bob\nexpect #1 roll back the deploy · !assigned · @bob\n"
      "@bob 3> /ir done 1\nexpect #1 roll back the deploy · !done · @bob\n");
  demo.end_input();
  EXPECT_EQ(demo.finish(), 0) << demo.output();
}

}  // namespace
