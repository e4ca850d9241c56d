#include "node/s3/protocol.h"

#include <gtest/gtest.h>

#include "crdt/base/rng.h"
#include "slack/base/text/form.h"
#include "tests/support/case_count.h"
#include "tests/support/seed.h"

namespace {

TEST(S3Protocol, AddressesObjectsByPathOrByHost) {
  node::S3Config config{.endpoint = "https://s3.example.com:9000"};
  EXPECT_EQ(object_url(config, {"pics", "a b/c+d=~é"}),
            "https://s3.example.com:9000/pics/a%20b/c%2Bd%3D~%C3%A9");
  config.path_style = false;
  EXPECT_EQ(object_url(config, {"pics", "k"}), "https://pics.s3.example.com:9000/k");
  EXPECT_EQ(object_url(config, {"my.pics", "k"}), "https://s3.example.com:9000/my.pics/k");
}

TEST(S3Protocol, RefusesMalformedUrls) {
  for (const char* url : {"", "s3://", "s3://pics", "s3://pics/", "s3:///key", "s3://a@host/key",
                          "s3://host:1/key", "s3://../key", "https://pics/key"}) {
    EXPECT_FALSE(node::parse_s3_url(url)) << url;
  }
  EXPECT_TRUE(node::parse_s3_url("S3://pics/" + std::string(1'024, 'k')));
  EXPECT_FALSE(node::parse_s3_url("s3://pics/" + std::string(1'025, 'k')));
}

TEST(S3Protocol, AnyKeySurvivesParsingAndEncoding) {
  crdt::Rng rng(tests::seed_of(1));
  for (std::uint64_t i = 0; i < tests::kLawCases; ++i) {
    std::string key(1 + rng.below(40), '\0');
    for (char& c : key) c = static_cast<char>(rng.below(256));
    const std::string field =
        "path=" + object_url(node::S3Config{}, node::parse_s3_url("s3://pics/" + key).value());
    ASSERT_EQ(field.find_first_of("?# \r\n"), std::string::npos);
    ASSERT_EQ(slack::Form::parse(field).value().at("path"), "/pics/" + key);
  }
}

TEST(S3Protocol, ReadsOnlyCompleteCredentials) {
  const std::string xml =
      "<AccessKeyId>ID</AccessKeyId>\n<SecretAccessKey>a/b+c</SecretAccessKey>\n"
      "<SessionToken>\n  to\r\n  ken==\n</SessionToken>";
  const auto keys = node::parse_assumed_keys(xml);
  ASSERT_TRUE(keys);
  EXPECT_EQ(*keys, (node::AwsKeys{"ID", "a/b+c", "token=="}));
  for (std::size_t size = 0; size < xml.size(); ++size) {
    EXPECT_FALSE(node::parse_assumed_keys(xml.substr(0, size))) << size;
  }
}

TEST(S3Protocol, SortsAndEncodesAQuery) {
  EXPECT_EQ(object_url(node::S3Config{}, {"pics", ""}, {{"uploads", ""}, {"prefix", "a/b c+"}}),
            "/pics/?prefix=a%2Fb%20c%2B&uploads=");
}

TEST(S3Protocol, ReadsOnlyCompleteListings) {
  const std::string xml =
      "<ListBucketResult xmlns=\"x\"><IsTruncated>true</IsTruncated><NextContinuationToken>n/1="
      "</NextContinuationToken><Contents><Key>a &amp;lt; "
      "&#39;&#x9;&b</Key><Size>7</Size></Contents>"
      "<Contents><Size>0</Size><Key>c</Key></Contents></ListBucketResult>";
  const auto page = node::parse_listing(xml);
  ASSERT_TRUE(page);
  EXPECT_EQ(page->next, "n/1=");
  EXPECT_EQ(page->entries, (std::vector<node::S3Entry>{{"a &lt; '\t&b", 7}, {"c", 0}}));
  for (std::size_t size = 0; size < xml.size(); ++size) {
    EXPECT_FALSE(node::parse_listing(xml.substr(0, size))) << size;
  }
}

TEST(S3Protocol, ACompletionCanFailWithStatus200) {
  EXPECT_TRUE(
      node::check_completion("<CompleteMultipartUploadResult></CompleteMultipartUploadResult>"));
  EXPECT_EQ(node::check_completion("<Error><Code>InternalError</Code></Error>").error().message,
            "S3 did not complete the upload (InternalError)");
}

TEST(S3Protocol, ExplainsAndClassifiesErrors) {
  const auto failure = [](const node::HttpAnswer& answer) {
    return node::check_aws_response("S3", answer).error();
  };
  EXPECT_TRUE(failure({503, {}, "<Code>SlowDown</Code>"}).temporary);
  EXPECT_FALSE(failure({404, {}, "<Code>NoSuchKey</Code>"}).temporary);
  EXPECT_EQ(failure({403, {}, "<Code>\x1b[2J</Code>"}).message, "S3 returned HTTP 403");
  EXPECT_EQ(failure({301, {{"x-amz-bucket-region", "eu-west-1"}}, ""}).message,
            "S3 returned HTTP 301; the bucket is in region eu-west-1");
}

}  // namespace
