#include "node/s3/instance_profile.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <nlohmann/json.hpp>

#include "crdt/base/rng.h"
#include "node/s3/blocking_client.h"
#include "tests/node/s3/fake_store.h"
#include "tests/support/case_count.h"
#include "tests/support/seed.h"

namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;

// Has a metadata service on loopback that requires session tokens.
class InstanceProfile : public testing::Test {
 protected:
  InstanceProfile() {
    config.keys = {};
    config.metadata_endpoint = "http://127.0.0.1:" + std::to_string(metadata.port());
  }

  std::string answer(const std::string& request) {
    const std::string roles = "GET /latest/meta-data/iam/security-credentials/";
    const auto has = [&](const char* text) { return request.contains(text); };
    if (request.starts_with("PUT /latest/api/token ") && has("Content-Length: 0\r\n") &&
        has("X-aws-ec2-metadata-token-ttl-seconds: ")) {
      return "200 OK\r\n\r\nAQAE==";
    }
    if (!has("X-aws-ec2-metadata-token: AQAE==\r\n")) return "401 Unauthorized\r\n\r\n";
    if (attached && request.starts_with(roles + " ")) return "200 OK\r\n\r\nmuster-peer\n";
    if (!attached || !request.starts_with(roles + "muster-peer ")) return "404 Not Found\r\n\r\n";
    const nlohmann::json keys = {{"Code", "Success"},
                                 {"AccessKeyId", "INSTANCE" + std::to_string(++fetches)},
                                 {"SecretAccessKey", "secret"},
                                 {"Token", "instance-token"}};
    return "200 OK\r\n\r\n" + keys.dump(2);
  }

  node::S3Result<node::HttpAnswer> read() {
    if (!client) client = node::BlockingS3Client::open(config).value();
    return client->call({"bucket", "key"}, {}, {});
  }

  std::atomic<bool> attached = true;
  std::atomic<int> fetches = 0;
  tests::LoopbackServer metadata{[this](int socket, int) {
    tests::write_all(socket, "HTTP/1.0 " + answer(tests::read_until(socket, "\r\n\r\n")));
  }};
  tests::FakeObjectStore store;
  node::S3Config config = store.config();
  std::unique_ptr<node::BlockingS3Client> client;
};

TEST_F(InstanceProfile, SignsRequestsAndIsFetchedOnce) {
  ASSERT_TRUE(read());
  ASSERT_TRUE(read());
  const auto as_instance =
      AllOf(HasSubstr("Credential=INSTANCE1/"), HasSubstr("x-amz-security-token: instance-token"));
  EXPECT_THAT(store.requests(), ElementsAre(as_instance, as_instance));
}

TEST_F(InstanceProfile, AssumesTheRole) {
  config.role.read_arn = "arn:reader";
  ASSERT_TRUE(read());
  EXPECT_THAT(store.requests(),
              ElementsAre(AllOf(HasSubstr("Credential=INSTANCE1/"), HasSubstr("instance-token"),
                                HasSubstr("RoleArn=arn%3Areader")),
                          HasSubstr("Credential=ROLEID/")));
}

TEST_F(InstanceProfile, ReplacesKeysThatHaveExpired) {
  store.respond_with({"400 Bad Request", "<Code>ExpiredToken</Code>"});
  ASSERT_FALSE(read());
  EXPECT_THAT(store.requests(),
              ElementsAre(HasSubstr("INSTANCE1"), HasSubstr("INSTANCE2"), HasSubstr("INSTANCE3")));
}

TEST_F(InstanceProfile, AMissingProfileIsNotAMissingObject) {
  attached = false;
  EXPECT_THAT(read().error().message, HasSubstr("attach an instance profile"));
  EXPECT_FALSE(client->remove({"bucket", "key"}));
  EXPECT_THAT(store.requests(), ElementsAre());
  attached = true;
  EXPECT_TRUE(read());
}

TEST_F(InstanceProfile, IsNotFetchedThroughTheProxy) {
  const tests::LoopbackServer refusing_proxy([](int, int) {});
  config.proxy.address = "127.0.0.1:" + std::to_string(refusing_proxy.port());
  EXPECT_THAT(read().error().message, HasSubstr("S3 request failed"));
  EXPECT_EQ(fetches, 1);
}

TEST(InstanceProfileParsers, AcceptOnlyWhatIsSafeInARequest) {
  crdt::Rng rng(tests::seed_of(1));
  for (std::uint64_t i = 0; i < tests::kLawCases; ++i) {
    std::string text(rng.below(5), '\0');
    for (char& c : text) c = static_cast<char>(rng.below(128));
    const nlohmann::json document = {
        {"AccessKeyId", "a"}, {"SecretAccessKey", "b"}, {"Token", text}};
    const auto keys = node::parse_instance_keys(document.dump());
    ASSERT_EQ(keys.has_value(), node::is_credential(text));
    if (keys) {
      ASSERT_EQ(*keys, (node::AwsKeys{"a", "b", text}));
    }
    if (const auto role = node::parse_instance_role(text)) {
      ASSERT_EQ(role->find_first_of("/?#% \r\n"), std::string::npos);
    }
  }
  EXPECT_THAT(
      node::parse_instance_keys(R"({"Code": "AssumeRoleUnauthorizedAccess"})").error().message,
      HasSubstr("must trust ec2.amazonaws.com"));
  EXPECT_FALSE(node::parse_instance_keys(std::string(60'000, '[')));
  EXPECT_FALSE(node::parse_instance_role(std::string(65, 'a')));
}

}  // namespace
