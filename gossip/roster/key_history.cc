#include "gossip/roster/key_history.h"

#include <algorithm>

namespace gossip {

KeyHistory::KeyHistory(std::set<VerifyKey> first) : first_(std::move(first)) {
  add_keys(0, first_);
}

void KeyHistory::add_keys(std::size_t generation, const std::set<VerifyKey>& keys) {
  sets_.emplace(generation, keys);
  for (const VerifyKey& key : keys) generations_[key] = std::max(generations_[key], generation);
}

bool KeyHistory::insert(const crdt::Bytes& key, Rotation rotation) {
  auto [next, is_new] = rotations_.emplace(key, std::move(rotation));
  // Later generations may have waited for this one.
  for (; is_new && next != rotations_.end(); ++next) {
    const Rotation& each = next->second;
    if (!counts(each)) continue;
    add_keys(each.generation, each.to);
    if (!each.kept) continue;
    retired_below_ = std::max(retired_below_, each.generation);
    kept_.insert(each.kept->begin(), each.kept->end());
  }
  return is_new;
}

std::set<VerifyKey> KeyHistory::present() const {
  std::set<VerifyKey> keys;
  for (const auto& [key, generation] : generations_) {
    if (generation >= retired_below_) keys.insert(key);
  }
  return keys;
}

bool KeyHistory::counts(const Rotation& rotation) const {
  return sets_.contains({rotation.generation - 1, rotation.from});
}

bool KeyHistory::is_split() const {
  const auto in_force = [&](const auto& set) { return set.first >= retired_below_; };
  return std::ranges::count_if(sets_, in_force) > 1;
}

bool KeyHistory::has_foreign_start() const {
  return std::ranges::any_of(rotations_, [&](const auto& stored) {
    return stored.second.generation == 1 && !counts(stored.second);
  });
}

std::vector<Rotation> KeyHistory::rotations() const {
  std::vector<Rotation> counted;
  for (const auto& [key, rotation] : rotations_) {
    if (counts(rotation)) counted.push_back(rotation);
  }
  return counted;
}

std::vector<Rotation> KeyHistory::proof_of(const VerifyKey& key) const {
  std::vector<Rotation> chain;
  for (auto next = rotations_.rbegin(); next != rotations_.rend(); ++next) {
    const Rotation& rotation = next->second;
    const bool leads_there = chain.empty() ? rotation.to.contains(key)
                                           : rotation.to == chain.back().from &&
                                                 rotation.generation + 1 == chain.back().generation;
    if (leads_there && counts(rotation)) chain.emplace_back(rotation).kept.reset();
  }
  std::ranges::reverse(chain);
  return chain;
}

}  // namespace gossip
