#include "slack/features/alerts/mail/recipients.h"

#include <algorithm>

#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/references.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kMailedNamesMax = 500;
constexpr std::chrono::days kMailedNameRenewal{1};

crdt::WallTime mailed_at(const crdt::Leaf& leaf) { return unpack<crdt::WallTime>(leaf.value); }

}  // namespace

std::string name_in_address(const std::string& address) {
  const std::string local = address.substr(0, address.find('@'));
  return local.substr(local.find('+') + 1);
}

std::vector<std::string> without_own_name(std::vector<std::string> recipients,
                                          const AppSettings& settings) {
  const std::string own = oncall::mailbox_own_name(settings);
  for (std::string& address : recipients) {
    if (address.substr(0, address.find('@')) == own) address.erase(0, own.size());
  }
  return recipients;
}

void note_mailed_names(FeatureContext& context, const std::vector<std::string>& recipients) {
  const crdt::WallTime now = context.cluster_time();
  const auto due =
      context.inspect(documents::kMailedNames.key(), [&](const crdt::Document& stored) {
        std::set<std::string> names;
        for (const std::string& address : recipients) {
          const std::string name = name_in_address(address);
          if (!is_name(name)) continue;
          const crdt::Leaf* leaf = stored.winner(name);
          if (leaf == nullptr || mailed_at(*leaf) + kMailedNameRenewal <= now) names.insert(name);
        }
        return names;
      });
  if (!due || due->empty()) return;
  context.update(documents::kMailedNames.key(), now, [&](crdt::Edit& edit) {
    std::vector<crdt::Leaf> leaves = edit.document().leaves();
    std::ranges::stable_sort(leaves, std::greater(), mailed_at);
    std::set<std::string> seen = *due;
    for (const crdt::Leaf& leaf : leaves) {
      if (!seen.insert(leaf.path).second) continue;
      if (seen.size() > kMailedNamesMax || mailed_at(leaf) + oncall::kMailedNameLifetime <= now)
        edit.remove(leaf.path);
    }
    for (const std::string& name : *due) edit.write(name, pack(now));
  });
}

}  // namespace slack::alerts
