#include "node/core/sender_token.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "slack/base/text/base64.h"
#include "slack/base/text/form.h"
#include "tests/support/property.h"

namespace node {
namespace {

std::string found_in_request(const std::string& target, const std::string& header,
                             const std::string& body = "") {
  return sender_authorization({.target = target, .authorization = header, .body = body});
}

TEST(SenderToken, ComesFromTheBearerThenTheBodyTheQueryAndAnotherScheme) {
  const std::string body = R"({"routing_key": " body "})";
  EXPECT_EQ(found_in_request("/v2/enqueue?token=query", "Bearer header", body), "Bearer header");
  EXPECT_EQ(found_in_request("/v2/enqueue?token=query", "GenieKey genie", body), "Bearer body");
  EXPECT_EQ(found_in_request("/v2/alerts?token=query", "GenieKey genie", body), "Bearer query");
  EXPECT_EQ(found_in_request("/v2/alerts?token=", "geniekey  genie", body), "Bearer genie");
  for (const char* header : {"", "Basic", "Basic !", "Basic Og==", "GenieKey ", "Digest a"}) {
    EXPECT_EQ(found_in_request("/v2/alerts?other=a", header), "") << header;
  }
}

TEST(SenderToken, IsFoundInEveryFormOnlyOnSendersPaths) {
  const auto law = [] {
    const auto token = *rc::gen::nonEmpty(
        rc::gen::container<std::string>(rc::gen::elementOf(std::string("aZ09._-+/=&%"))));
    const std::pair<std::string, std::string> forms[] = {
        {"?a=b&" + slack::form_encode("token", token), ""},
        {'?' + slack::form_encode("apiKey", token), ""},
        {"", "GenieKey " + token},
        {"", "Basic " + slack::to_base64("ann:" + token)},
        {"", "BASIC " + slack::to_base64(':' + token)},
        {"", "Basic " + slack::to_base64(token + ':')}};
    for (const auto& [query, header] : forms) {
      RC_ASSERT(found_in_request("/api/v1/alerts/generic" + query, header) == "Bearer " + token);
      RC_ASSERT(found_in_request("/api/v1/alert-rules/test" + query, header) == header);
    }
  };
  EXPECT_EQ(tests::counterexample(100, law), "");
}

nlohmann::json json_with_decoy_keys(int depth) {
  const auto word = rc::gen::element<std::string>("routing_key", "a", "z", "\"", "\\", "{", "],",
                                                  R"("routing_key":"decoy")");
  const int kind = *rc::gen::inRange(0, depth > 0 ? 4 : 2);
  if (kind < 2) return kind == 0 ? nlohmann::json() : nlohmann::json(*word);
  nlohmann::json value = kind == 2 ? nlohmann::json::array() : nlohmann::json::object();
  for (int i = 0; i < 3; ++i) {
    (kind == 2 ? value.emplace_back() : value[*word]) = json_with_decoy_keys(depth - 1);
  }
  return value;
}

TEST(SenderToken, TheScanOfABodyAgreesWithTheParser) {
  const auto law = [] {
    const bool has_key = *rc::gen::arbitrary<bool>();
    const nlohmann::json body{
        {"payload", json_with_decoy_keys(3)},
        {"routing_key", has_key ? "key" : nlohmann::json::array({json_with_decoy_keys(2)})},
        {"z", json_with_decoy_keys(3)}};
    const std::string text = body.dump(*rc::gen::element(-1, 2));
    RC_ASSERT(found_in_request("/v2/enqueue", "", text) == (has_key ? "Bearer key" : ""));
    const std::string cut = text.substr(0, *rc::gen::inRange<std::size_t>(0, text.size()));
    RC_ASSERT(std::string("Bearer key").starts_with(found_in_request("/v2/enqueue", "", cut)));
  };
  EXPECT_EQ(tests::counterexample(500, law), "");
}

}  // namespace
}  // namespace node
