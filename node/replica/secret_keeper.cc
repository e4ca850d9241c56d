#include "node/replica/secret_keeper.h"

#include <algorithm>
#include <array>
#include <set>

#include "crdt/base/injected_bugs.h"
#include "node/admin/settings/sections.h"
#include "node/core/display_text.h"
#include "node/state/keyring.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/work/key_scan.h"
#include "slack/workspace/feature/sealed_values.h"
#include "slack/workspace/feature/token_store.h"

namespace node {
namespace {

constexpr std::string_view kSecretWork = "cluster-secret";
constexpr std::array kSealedPrefixes{kSettingsDocuments[0], kSettingsDocuments[1],
                                     slack::documents::kSlackToken.prefix};
constexpr std::chrono::milliseconds kSecretPoll{500};
// How long a peer leaves a replacement to each peer that ranks before it.
constexpr std::chrono::seconds kSecretTakeover{2};
// Finds old values that came late, as from an import.
constexpr std::chrono::hours kSecretRoundEvery{1};

}  // namespace

std::optional<crdt::Instant> SecretKeeper::tick(crdt::Instant now) {
  if (core_.keyring.empty()) return std::nullopt;
  const std::pair state(core_.keyring.size(), core_.peer->roster().revision());
  if (std::exchange(seen_, state) != state || (!pass_ && now >= due_)) {
    began_ = due_ = now;
    shared_ = false;
    pass_ = Pass{};
  }
  if (now < due_) return due_;
  due_ = now + kSecretPoll;
  shared_ = shared_ || (share() && exclude_removed(now));
  if (!shared_) return due_;
  // The other peers stay ready to take over.
  if (!core_.peer->owns(kSecretWork)) {
    pass_ = Pass{};
    return due_ = now + kSecretTakeover;
  }
  pass_->confirmed = pass_->confirmed || core_.peer->unconfirmed_peers(pass_->check).empty();
  if (!pass_->confirmed) return due_;
  if (!reseal()) return due_ = now + slack::work::kSlicePause;
  if (pass_->values > 0) {
    core_.note(
        Level::kInfo, {},
        "encrypted " + plural(pass_->values, "stored value") + " with the new cluster secret");
  }
  pass_.reset();
  return due_ = now + kSecretRoundEvery;
}

bool SecretKeeper::share() {
  auto missing =
      core_.keyring.shares_for(member_keys(*core_.peer, core_.config.gossip), &core_.repository);
  if (missing.empty()) return true;
  std::ignore = core_.commit({{}, std::move(missing)});  // The next step finds what is left.
  return false;
}

bool SecretKeeper::exclude_removed(crdt::Instant now) {
  const gossip::RotatedSecret current = core_.keyring.secrets().front();
  const auto is_excluded = [&](const gossip::PublicKey& key) { return current.excludes(key); };
  if (std::ranges::all_of(removed_keys(*core_.peer), is_excluded)) return true;
  if (crdt::injected(crdt::Bug::kRemovedPeerKeepsSecret)) return true;
  const auto rank = static_cast<int>(core_.peer->live_rank(kSecretWork, {}).index);
  if (now < began_ + rank * kSecretTakeover) return false;
  if (core_.commit({{},
                    rotation_shares(core_.repository, *core_.peer, core_.config.gossip,
                                    core_.draw_secret(), core_.now)})) {
    core_.note(Level::kInfo, {}, "rotated the cluster secret, because a removed peer has it");
  }
  return false;
}

bool SecretKeeper::reseal() {
  const std::vector<std::string> keys = core_.repository.document_keys(
      kSealedPrefixes.at(pass_->prefix), pass_->after, kDocumentsPerBatch);
  for (const std::string& key : keys) reseal_document(key);
  pass_->after = keys.size() < kDocumentsPerBatch ? "" : keys.back();
  return pass_->after.empty() && ++pass_->prefix == kSealedPrefixes.size();
}

// A document that is corrupt or full is left for the next round.
void SecretKeeper::reseal_document(const std::string& key) {
  const auto stored = core_.repository.copy_of(key);
  if (!stored) return;
  std::set<std::string> paths;
  for (const crdt::Leaf& leaf : stored->leaves()) paths.insert(leaf.path);
  for (const std::string& path : paths) {
    const std::string purpose =
        slack::documents::kSlackToken.has(key) ? key : crdt::concat(key, "/", path);
    for (const crdt::Leaf& copy : slack::resealed_copies(*stored, path, purpose, core_.vault)) {
      const auto document = core_.repository.document(key);
      if (!document) return;
      crdt::Edit edit(*document, core_.self, copy.origin, copy.timestamp,
                      core_.repository.previous_version(key));
      slack::write_resealed(edit, copy);
      const auto outcome = core_.commit({{{key, edit.finish()}}, {}});
      if (!outcome || outcome->seq == 0) return;
      ++pass_->values;
    }
  }
}

}  // namespace node
