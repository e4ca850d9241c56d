#include "node/state/token_check.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "node/state/keyring.h"
#include "slack/runtime/feature/documents.h"
#include "slack/workspace/feature/sealed_values.h"
#include "slack/workspace/feature/token_store.h"

namespace node {
namespace {

// Where slack::TokenStore keeps the token in its document. Part of the stored format.
constexpr std::string_view kEncryptedTokenPath = "token";

}  // namespace

TokenCounts check_tokens(crdt::ReadView& repository, const gossip::Config& config) {
  const slack::Vault vault = vault_of(repository, config);
  TokenCounts counts;
  for (const std::string& key :
       repository.document_keys(slack::documents::kSlackToken.prefix, {}, kTokensCheckedMax)) {
    const auto document = repository.copy_of(key);
    if (!document) continue;
    auto leaves = slack::sealed_values(*document, kEncryptedTokenPath);
    std::erase_if(leaves, [](const crdt::Leaf* leaf) { return leaf->value.empty(); });
    if (leaves.empty()) continue;
    const bool readable = std::ranges::all_of(leaves, [&](const crdt::Leaf* leaf) {
      return vault.decrypt(key, leaf->value).has_value();
    });
    ++(readable ? counts.readable : counts.undecryptable);
  }
  return counts;
}

}  // namespace node
