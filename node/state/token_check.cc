#include "node/state/token_check.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "slack/workspace/feature/token_store.h"
#include "slack/workspace/feature/vault.h"

namespace node {
namespace {

// Where slack::TokenStore keeps the token in its document. Part of the stored format.
constexpr std::string_view kEncryptedTokenPath = "token";

}  // namespace

TokenCounts check_tokens(crdt::ReadView& repository, const gossip::Config& config) {
  const auto& secret = config.cluster_secret;
  const slack::Vault vault(secret ? gossip::view_of(secret->bytes) : crdt::BytesView());
  TokenCounts counts;
  for (const std::string& key :
       repository.document_keys(slack::kTokenKeyPrefix, {}, kTokensCheckedMax)) {
    const auto document = repository.copy_of(key);
    if (!document) continue;
    const auto leaves = document->at(kEncryptedTokenPath);
    if (leaves.empty()) continue;
    const bool readable = std::ranges::all_of(
        leaves, [&](const crdt::Leaf& leaf) { return vault.decrypt(key, leaf.value).has_value(); });
    ++(readable ? counts.readable : counts.undecryptable);
  }
  return counts;
}

}  // namespace node
