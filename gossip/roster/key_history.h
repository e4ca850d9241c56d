// Computes the operator keys from a cluster's first keys and its rotations, in any order.
//
// 1. A rotation counts if all the first keys signed it, or all the new keys of one that counts.
// 2. It retires every key of an earlier generation. Two concurrent rotations therefore leave both
//    sets of new keys in force, until the holder of either set rotates again.
// 3. A retired key's record stays valid if any rotation keeps it.
#pragma once

#include <map>
#include <set>
#include <utility>
#include <vector>

#include "gossip/roster/rotation.h"

namespace gossip {

class KeyHistory {
 public:
  explicit KeyHistory(std::set<VerifyKey> first);

  // `key` is the key of the rotation's record. Returns false if it was inserted before.
  bool insert(const crdt::Bytes& key, Rotation rotation);

  [[nodiscard]] const std::set<VerifyKey>& first() const { return first_; }
  // The keys that are not retired.
  [[nodiscard]] std::set<VerifyKey> present() const;
  // Whether `key` is a present or a retired key.
  [[nodiscard]] bool knows(const VerifyKey& key) const { return generations_.contains(key); }
  // REQUIRES knows(key).
  [[nodiscard]] std::size_t generation_of(const VerifyKey& key) const {
    return generations_.at(key);
  }
  [[nodiscard]] bool counts(const Rotation& rotation) const;
  [[nodiscard]] const std::set<RecordHash>& kept() const { return kept_; }

  // Whether more than one set of keys is in force.
  [[nodiscard]] bool is_split() const;
  // Whether a rotation starts from other first keys than these.
  [[nodiscard]] bool has_foreign_start() const;

  // The rotations that count, oldest first.
  [[nodiscard]] std::vector<Rotation> rotations() const;
  // The short forms of the rotations that lead from the first keys to `key`, oldest first.
  [[nodiscard]] std::vector<Rotation> proof_of(const VerifyKey& key) const;

 private:
  void add_keys(std::size_t generation, const std::set<VerifyKey>& keys);

  std::set<VerifyKey> first_;
  std::map<crdt::Bytes, Rotation> rotations_;  // By record key, and thus by generation.
  std::set<std::pair<std::size_t, std::set<VerifyKey>>> sets_;  // Each with its generation.
  std::map<VerifyKey, std::size_t> generations_;
  std::size_t retired_below_ = 0;
  std::set<RecordHash> kept_;
};

}  // namespace gossip
