// Secrets as an operator pastes or saves them, what a sponsor sends to `muster join`, and the
// documents and cookies of single sign-on.
#include <algorithm>
#include <nlohmann/json.hpp>
#include <string>

#include "node/cli/setup/credentials.h"
#include "node/config/member_secrets.h"
#include "node/os/secret_text.h"
#include "node/os/text_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/base64.h"
#include "slack/features/sign_on/oidc.h"
#include "slack/runtime/feature/web_page.h"
#include "slack/runtime/work/webhook_signature.h"
#include "tests/support/fuzz_target.h"

namespace {

void check_saved_secret(crdt::BytesView bytes) {
  const auto cleaned = node::clean_secret(bytes);
  if (cleaned) CHECK(node::without_padding(*cleaned) == *cleaned);

  const auto secret = slack::work::decode_secret(bytes);
  if (!secret) return;
  CHECK(secret->size() >= 24 && secret->size() <= 64);
  CHECK(slack::work::signature_header({*secret}, "id", 1, bytes).size() == 47);
}

void check_sign_on_inputs(crdt::BytesView bytes) {
  const nlohmann::json document = slack::parse_json(bytes).value_or(nullptr);
  if (const auto provider = slack::sign_on::read_discovery(document, {.issuer = "https://id"})) {
    CHECK(provider->issuer == "https://id" || provider->issuer == "https://id/");
    for (const std::string& url : {provider->authorization_endpoint, provider->token_endpoint}) {
      CHECK(url.starts_with("https://") && url.find_first_of("\r\n #") == std::string::npos);
    }
  }
  for (const std::string& token : {std::string(bytes), "e30." + slack::to_base64url(bytes) + '.'}) {
    const auto claims = slack::sign_on::read_id_token(token, {"https://id", "app", "n", {}});
    if (!claims) continue;
    CHECK(claims->at("iss") == "https://id" && claims->at("nonce") == "n");
    CHECK(std::ranges::contains(claims->at("aud"), nlohmann::json("app")));
    CHECK(claims->at("sub").is_string() && claims->at("exp").is_number());
  }
  CHECK(!slack::cookie_in(bytes, "a").contains(';'));
}

}  // namespace

FUZZ_TARGET(credentials) {
  for (const node::cli::Credential credential : node::cli::kCredentials) {
    const auto value = node::cli::parse_credential(credential, bytes);
    if (value) CHECK(std::ranges::all_of(*value, [](char c) { return c > ' ' && c < 0x7f; }));
  }
  CHECK(node::parse_member_secrets(std::string(bytes)).slack_settings.is_object());
  check_saved_secret(bytes);
  check_sign_on_inputs(bytes);
}
