// What an operator pastes into `muster setup`, and what a sponsor sends to `muster join`.
#include <algorithm>
#include <string>

#include "node/cli/setup/credentials.h"
#include "node/config/member_secrets.h"
#include "tests/fuzz/target.h"

FUZZ_TARGET(credentials) {
  for (const node::cli::Credential credential : node::cli::kCredentials) {
    const auto value = node::cli::parse_credential(credential, bytes);
    if (value) CHECK(std::ranges::all_of(*value, [](char c) { return c > ' ' && c < 0x7f; }));
  }
  CHECK(node::parse_member_secrets(std::string(bytes)).slack_settings.is_object());
}
