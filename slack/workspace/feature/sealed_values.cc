#include "slack/workspace/feature/sealed_values.h"

#include <algorithm>
#include <tuple>

#include "crdt/base/injected_bugs.h"

namespace slack {
namespace {

// The high half of a copy's request id. Part of the stored format. The low half is the copy's rank
// among its siblings, from 1. It breaks ties between timestamps, as the former ciphertext did.
constexpr std::uint64_t kResealedMark = 0x7265'7365'616c'6564;

bool is_resealed(const crdt::Leaf& leaf) { return leaf.origin.request.high == kResealedMark; }

// Two copies with one origin are of the same value.
bool copy_yields(const crdt::Leaf& copy, const crdt::Leaf& other) {
  if (!is_resealed(other))
    return other.timestamp > copy.timestamp && !crdt::injected(crdt::Bug::kResealedCopyCounts);
  return other.origin == copy.origin && other.timestamp == copy.timestamp && other.dot > copy.dot;
}

}  // namespace

std::vector<const crdt::Leaf*> sealed_values(const crdt::Document& document,
                                             std::string_view path) {
  const crdt::Document::Siblings siblings = document.at(path);
  std::vector<const crdt::Leaf*> values;
  for (const crdt::Leaf& leaf : siblings) {
    const auto prevails = [&](const crdt::Leaf& other) { return copy_yields(leaf, other); };
    if (!is_resealed(leaf) || std::ranges::none_of(siblings, prevails)) values.push_back(&leaf);
  }
  std::ranges::sort(values, {}, [](const crdt::Leaf* leaf) {
    const std::uint64_t rank = is_resealed(*leaf) ? leaf->origin.request.low : 0;
    return std::tuple(leaf->timestamp, rank, crdt::BytesView(leaf->value), leaf->dot);
  });
  return values;
}

std::vector<crdt::Leaf> resealed_copies(const crdt::Document& document, std::string_view path,
                                        std::string_view purpose, const Vault& vault) {
  const std::vector<const crdt::Leaf*> values = sealed_values(document, path);
  bool outdated = values.size() < document.at(path).size();
  std::vector<crdt::Leaf> copies;
  for (const crdt::Leaf* original : values) {
    crdt::Leaf copy = *original;
    copy.origin.request = {kResealedMark, copies.size() + 1};
    if (!copy.value.empty()) {
      const auto plain = vault.decrypt(purpose, copy.value);
      if (!plain) return {};
      copy.value = vault.encrypt(purpose, *plain);
    }
    outdated = outdated || copy.value != original->value;
    copies.push_back(std::move(copy));
  }
  if (!outdated) return {};
  std::ranges::reverse(copies);  // No copy then yields to an original that awaits its turn.
  return copies;
}

void write_resealed(crdt::Edit& edit, const crdt::Leaf& copy) {
  edit.write_with_timestamp(copy.path, copy.value, copy.timestamp, copy.origin);
  for (const crdt::Leaf* other : sealed_values(edit.document(), copy.path)) {
    if (other->dot != copy.dot) edit.keep(other->dot);
  }
}

}  // namespace slack
