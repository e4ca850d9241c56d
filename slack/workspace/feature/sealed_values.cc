#include "slack/workspace/feature/sealed_values.h"

#include <algorithm>
#include <limits>
#include <tuple>

namespace slack {
namespace {

// The origin of every copy. Part of the stored format.
crdt::RequestId resealing_request() { return crdt::request_id_of({"sealed again"}); }

bool is_resealed(const crdt::Leaf& leaf) { return leaf.origin.request == resealing_request(); }

// Two copies with one timestamp are of the same value.
bool copy_yields(const crdt::Leaf& copy, const crdt::Leaf& other) {
  if (is_resealed(other)) return other.timestamp == copy.timestamp && other.dot > copy.dot;
  return other.timestamp >= copy.timestamp;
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
    return std::tie(leaf->timestamp, leaf->value, leaf->dot);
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
    copy.origin.request = resealing_request();
    if (!copy.value.empty()) {
      const auto plain = vault.decrypt(purpose, copy.value);
      if (!plain) return {};
      copy.value = vault.encrypt(purpose, *plain);
    }
    // The ciphertext breaks ties, so equal timestamps could give another winner.
    if (!copies.empty() && copy.timestamp <= copies.back().timestamp) {
      if (copies.back().timestamp.micros == std::numeric_limits<std::int64_t>::max()) return {};
      copy.timestamp.micros = copies.back().timestamp.micros + 1;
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
