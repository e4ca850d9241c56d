#include "slack/features/sign_on/oidc.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "slack/base/text/base64.h"
#include "tests/support/property.h"

namespace slack::sign_on {
namespace {

using nlohmann::json;
using testing::HasSubstr;

json discovery_with(const char* patch) {
  json document = json::parse(R"({"issuer": "https://id.test/",
      "authorization_endpoint": "https://id.test/authorize?p=1",
      "token_endpoint": "https://tokens.test/token"})");
  document.merge_patch(json::parse(patch));
  return document;
}

crdt::Result<OidcProvider> provider_with(const char* patch) {
  return read_discovery(discovery_with(patch), {.issuer = "https://id.test"});
}

ExpectedToken expected_token() {
  return {"https://id.test", "muster", "n1", crdt::WallTime(std::chrono::seconds(1'000))};
}

json valid_claims() {
  return {{"iss", "https://id.test"},
          {"sub", "ann"},
          {"aud", "muster"},
          {"nonce", "n1"},
          {"exp", 1'000}};
}

std::string id_token_of(const json& claims) {
  return "e30." + to_base64url(claims.dump()) + ".c2ln";
}

// Returns the error, or "".
std::string fault_of_claims(const char* patch) {
  json claims = valid_claims();
  claims.merge_patch(json::parse(patch));
  const auto read = read_id_token(id_token_of(claims), expected_token());
  if (!read) return read.error().message;
  EXPECT_EQ(*read, claims);
  return "";
}

TEST(OidcDiscovery, IgnoresALastSlashAndKeepsTheProvidersSpelling) {
  for (const char* issuer : {"https://id.test/realm", "https://id.test/realm/"}) {
    EXPECT_EQ(discovery_url({.issuer = issuer}),
              "https://id.test/realm/.well-known/openid-configuration");
  }
  const OidcProvider provider = provider_with("{}").value();
  EXPECT_EQ(provider.issuer, "https://id.test/");
  EXPECT_EQ(provider.authorization_endpoint, "https://id.test/authorize?p=1");
  EXPECT_EQ(provider.token_endpoint, "https://tokens.test/token");
  EXPECT_EQ(provider.userinfo_endpoint, "");
}

TEST(OidcDiscovery, PrefersBasicAuthentication) {
  const auto takes_basic = [](const std::string& methods) {
    const std::string patch = R"({"token_endpoint_auth_methods_supported": )" + methods + '}';
    return provider_with(patch.c_str()).value().takes_basic_auth;
  };
  EXPECT_TRUE(takes_basic("null"));
  EXPECT_TRUE(takes_basic(R"(["client_secret_post", "client_secret_basic"])"));
  EXPECT_FALSE(takes_basic(R"([1, "client_secret_post"])"));
}

TEST(OidcDiscovery, RefusesAnotherIssuerAndUnsafeEndpoints) {
  for (const char* patch :
       {R"({"issuer": "https://id.test.evil.test"})", R"({"issuer": null})", "[]", "null",
        R"({"token_endpoint": "http://id.test/token"})", R"({"token_endpoint": null})",
        R"({"userinfo_endpoint": "file:///me"})", R"({"authorization_endpoint": "javascript:1"})",
        R"({"authorization_endpoint": "https://id.test/#a"})",
        R"({"authorization_endpoint": "https://id.test/\r\nSet-Cookie:a"})"}) {
    EXPECT_FALSE(provider_with(patch)) << patch;
  }
  EXPECT_TRUE(read_discovery(
      discovery_with(R"({"issuer": "http://id.test", "token_endpoint": "http://id.test/t"})"),
      {.issuer = "http://id.test"}));
}

TEST(OidcIdToken, AcceptsWhatProvidersSend) {
  for (const char* patch : {"{}", R"({"aud": ["muster"]})", R"({"azp": "muster"})",
                            R"({"aud": ["api", "muster"], "azp": "muster"})", R"({"exp": 880})",
                            R"({"exp": 1000.5})", R"({"name": "Zoë???>>>"})"}) {
    EXPECT_EQ(fault_of_claims(patch), "") << patch;
  }
}

TEST(OidcIdToken, NamesTheClaimThatIsWrong) {
  const std::pair<const char*, const char*> cases[] = {
      {R"({"sub": null})", "no user"},
      {"[]", "no user"},
      {R"({"iss": "https://id.test/"})", "issuer"},
      {R"({"aud": "other"})", "audience"},
      {R"({"aud": []})", "audience"},
      {R"({"aud": {"muster": "muster"}})", "audience"},
      {R"({"aud": ["api", "muster"]})", "audience"},
      {R"({"aud": "other", "azp": "muster"})", "audience"},
      {R"({"azp": "other"})", "audience"},
      {R"({"nonce": "n2"})", "nonce"},
      {R"({"nonce": null})", "nonce"},
      {R"({"exp": 879})", "expired"},
      {R"({"exp": "2000"})", "expired"},
      {R"({"exp": null})", "expired"}};
  for (const auto& [patch, word] : cases)
    EXPECT_THAT(fault_of_claims(patch), HasSubstr(word)) << patch;
  const std::string token = id_token_of(valid_claims());
  for (const std::string& broken : {std::string(), std::string(".."), token + ".a.b",
                                    token.substr(4), "e30.!" + token.substr(4)}) {
    EXPECT_FALSE(read_id_token(broken, expected_token())) << broken;
  }
}

TEST(OidcIdToken, IsAcceptedExactlyIfEveryCheckedClaimIsRight) {
  const json wrong = json::parse(R"([null, true, -1, "", [], {}, [[]], ["n1"], {"a": "muster"}])");
  const auto property = [&] {
    json claims = valid_claims();
    claims['x' + to_base64url(*rc::gen::arbitrary<std::string>())] = *rc::gen::arbitrary<int>();
    bool intact = true;
    for (const char* name : {"iss", "sub", "aud", "nonce", "exp", "azp"}) {
      if (*rc::gen::resize(100, rc::gen::inRange(0, 8)) != 0) continue;
      claims[name] = wrong[*rc::gen::resize(100, rc::gen::inRange<std::size_t>(0, wrong.size()))];
      intact = false;
    }
    RC_ASSERT(read_id_token(id_token_of(claims), expected_token()).has_value() == intact);
  };
  EXPECT_EQ(tests::counterexample(500, property), "");
}

}  // namespace
}  // namespace slack::sign_on
