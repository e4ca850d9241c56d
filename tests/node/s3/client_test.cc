#include "node/s3/client.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/node/s3/fake_store.h"

namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

class S3ClientTest : public testing::Test {
 protected:
  using Result = node::S3Result<node::HttpAnswer>;

  node::S3Client& client() {
    if (!opened) opened = node::S3Client::open(io, config).value();
    return *opened;
  }
  node::S3Client::OnResult collect() {
    return [this](Result result) { results.push_back(std::move(result)); };
  }
  Result await(std::size_t count) {
    EXPECT_TRUE(tests::run_loop_until(io, [&] { return results.size() >= count; }));
    return results.at(count - 1);
  }
  Result put() {
    client().put({"bucket", "a b"}, "text/plain", "abc", collect());
    return await(results.size() + 1);
  }

  tests::FakeObjectStore store;
  node::S3Config config = store.config();
  boost::asio::io_context io;
  std::unique_ptr<node::S3Client> opened;
  std::vector<Result> results;
};

// MinIO accepts requests without the header, but AWS does not.
TEST_F(S3ClientTest, SendsAndSignsThePayloadHash) {
  ASSERT_TRUE(put());
  client().get({"bucket", "key"}, 100, collect());
  ASSERT_TRUE(await(2));
  const auto signed_hash = [](const std::string& hash) {
    return AllOf(HasSubstr("\r\nx-amz-content-sha256: " + hash + "\r\n"),
                 HasSubstr("AWS4-HMAC-SHA256 Credential=STATICID/"),
                 HasSubstr("/us-east-1/s3/aws4_request"),
                 HasSubstr("host;x-amz-content-sha256;x-amz-date,"), Not(HasSubstr("expect")),
                 Not(HasSubstr("static-secret")));
  };
  EXPECT_THAT(
      store.requests(),
      ElementsAre(signed_hash("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"),
                  signed_hash("e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855")));
}

TEST_F(S3ClientTest, SendsTheChecksumThatObjectLockRequires) {
  ASSERT_TRUE(put());
  EXPECT_THAT(store.requests(), ElementsAre(HasSubstr("Content-MD5: kAFQmDzST7DWlj99KOF/cg==\r")));
}

TEST_F(S3ClientTest, AWebPageDoesNotConfirmAnUpload) {
  store.respond_with({"200 OK"});
  EXPECT_THAT(put().error().message, HasSubstr("did not confirm"));
  store.respond_with({.body = "<html>"});
  EXPECT_THAT(put().error().message, HasSubstr("did not confirm"));
}

TEST_F(S3ClientTest, LimitsTheSizeOfADownload) {
  store.respond_with({.body = "12345"});
  client().get({"bucket", "key"}, 5, collect());
  ASSERT_TRUE(await(1));
  EXPECT_EQ(results[0]->body, "12345");
  client().get({"bucket", "key"}, 4, collect());
  EXPECT_THAT(await(2).error().message, HasSubstr("too long"));
  EXPECT_FALSE(results[1].error().temporary);
}

TEST_F(S3ClientTest, RequestsShareOneRoleSession) {
  config.role.arn = "arn:role";
  config.role.external_id = "a&b";
  client().get({"bucket", "one"}, 100, collect());
  client().get({"bucket", "two"}, 100, collect());
  ASSERT_TRUE(await(2));
  ASSERT_TRUE(put());
  const auto assume = AllOf(HasSubstr("Credential=STATICID/"), HasSubstr("/sts/aws4_request"),
                            HasSubstr("&RoleArn=arn%3Arole"), HasSubstr("&ExternalId=a%26b"));
  const auto as_role =
      AllOf(HasSubstr("Credential=ROLEID/"), HasSubstr("x-amz-security-token: token-1"));
  EXPECT_THAT(store.requests(), ElementsAre(assume, as_role, as_role, as_role));
}

TEST_F(S3ClientTest, RenewsAnAgedSession) {
  config.role.arn = "arn:role";
  config.role.duration = {};
  ASSERT_TRUE(put());
  ASSERT_TRUE(put());
  EXPECT_THAT(store.requests(), ElementsAre(StartsWith("POST"), HasSubstr("token-1"),
                                            StartsWith("POST"), HasSubstr("token-2")));
}

TEST_F(S3ClientTest, ReplacesASessionThatTheStoreRejects) {
  config.role.arn = "arn:role";
  store.respond_with({"400 Bad Request", "<Code>ExpiredToken</Code><Token-0>token-1</Token-0>"});
  const node::S3Failure failure = put().error();
  EXPECT_EQ(failure.message, "S3 returned HTTP 400 (ExpiredToken)");
  EXPECT_TRUE(failure.temporary);
  store.respond_with({});
  ASSERT_TRUE(put());
  EXPECT_THAT(store.requests().back(), HasSubstr("token-2"));
}

TEST_F(S3ClientTest, ReadsAsOneRoleAndWritesAsTheOther) {
  config.role.arn = "arn:writer";
  config.role.read_arn = "arn:reader";
  for (const char* method : {"GET", "HEAD", "PUT", "DELETE", "GET"}) {
    client().send({"bucket", "key"}, {}, {.method = method}, collect());
    ASSERT_TRUE(await(results.size() + 1));
  }
  const auto sent = [](const char* method, const char* token) {
    return AllOf(StartsWith(method), HasSubstr(token));
  };
  EXPECT_THAT(
      store.requests(),
      ElementsAre(HasSubstr("RoleArn=arn%3Areader"), sent("GET", "token-1"),
                  sent("HEAD", "token-1"), HasSubstr("RoleArn=arn%3Awriter"),
                  sent("PUT", "token-2"), sent("DELETE", "token-2"), sent("GET", "token-1")));
}

TEST_F(S3ClientTest, ARefusedReadIsNotRepeatedAsTheOtherRole) {
  config.role.arn = "arn:writer";
  config.role.read_arn = "arn:reader";
  store.respond_with({"400 Bad Request", "<Code>ExpiredToken</Code>"});
  for (std::size_t count = 1; count <= 2; ++count) {
    client().get({"bucket", "key"}, 100, collect());
    ASSERT_FALSE(await(count));
  }
  EXPECT_THAT(store.requests(), ElementsAre(HasSubstr("arn%3Areader"), HasSubstr("token-1"),
                                            HasSubstr("arn%3Areader"), HasSubstr("token-2")));
}

}  // namespace
