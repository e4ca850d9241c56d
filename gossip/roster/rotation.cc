#include "gossip/roster/rotation.h"

#include <algorithm>
#include <map>
#include <utility>

#include "crdt/base/byte_io.h"
#include "gossip/crypto/noise_hash.h"
#include "gossip/roster/entry.h"

namespace gossip {
namespace {

constexpr std::string_view kRotationPurpose = "muster rotation 1";
constexpr char kRotationMark = '\0';  // An entry begins with the length of the cluster's name.

RecordHash truncated_hash(crdt::BytesView bytes) {
  RecordHash hash;
  const Hash whole = blake2b({bytes});
  std::copy_n(whole.begin(), hash.size(), hash.begin());
  return hash;
}

crdt::Bytes kept_list(const std::set<RecordHash>& kept) {
  crdt::ByteWriter out;
  out.varint(kept.size());
  for (const RecordHash& hash : kept) out.bytes(view_of(hash));
  return out.take();
}

crdt::Bytes rotation_body(const std::string& cluster, const Rotation& rotation) {
  crdt::ByteWriter out;
  out.byte(kRotationMark).byte(static_cast<std::uint8_t>(rotation.generation));
  out.length_prefixed(cluster);
  for (const auto* keys : {&rotation.from, &rotation.to}) {
    out.varint(keys->size());
    for (const VerifyKey& key : *keys) out.bytes(view_of(key.bytes));
  }
  return out.bytes(view_of(rotation.kept_hash)).take();
}

std::set<RecordHash> read_hash_list(crdt::ByteReader& in, std::size_t count_max) {
  std::set<RecordHash> items;
  const std::uint64_t count = in.varint();
  if (count > count_max) in.fail();
  for (std::uint64_t i = 0; i < count && !in.bad(); ++i) {
    RecordHash item{};
    in.fill(item);
    items.insert(item);
  }
  return items;
}

std::set<VerifyKey> read_key_list(crdt::ByteReader& in) {
  std::set<VerifyKey> keys;
  for (const auto& bytes : read_hash_list(in, kRotationKeysMax)) keys.insert({bytes});
  if (keys.empty()) in.fail();
  return keys;
}

}  // namespace

RecordHash record_hash(const crdt::Record& record) { return truncated_hash(record.value); }

crdt::Result<Rotation> sign_rotation(const std::string& cluster, std::size_t generation,
                                     const std::vector<SigningSeed>& from, std::set<VerifyKey> to,
                                     std::set<RecordHash> kept) {
  if (generation > kGenerationMax) {
    return crdt::Error("the operator keys can be replaced at most " +
                       std::to_string(kGenerationMax) + " times");
  }
  if (kept.size() > kKeptMax) {
    return crdt::Error("a rotation can keep at most " + std::to_string(kKeptMax) + " records");
  }
  Rotation rotation{generation, {}, std::move(to), truncated_hash(kept_list(kept)), {}, {}};
  rotation.kept = std::move(kept);
  std::map<VerifyKey, const SigningSeed*> signers;
  for (const SigningSeed& seed : from) signers[verify_key_of(seed)] = &seed;
  for (const auto& [key, seed] : signers) rotation.from.insert(key);
  const crdt::Bytes body = rotation_body(cluster, rotation);
  for (const auto& [key, seed] : signers) {
    rotation.signatures.push_back(sign(*seed, kRotationPurpose, body));
  }
  return rotation;
}

crdt::Record to_record(const std::string& cluster, const Rotation& rotation) {
  crdt::Bytes value = rotation_body(cluster, rotation);
  for (const Signature& signature : rotation.signatures) value += view_of(signature.bytes);
  if (rotation.kept) value += kept_list(*rotation.kept);
  return rotation_or_entry(value).value();
}

bool is_rotation(const crdt::Record& record) { return record.key.starts_with(kRotationKind); }

crdt::Result<crdt::Record> rotation_or_entry(crdt::BytesView value) {
  if (!value.starts_with(kRotationMark)) return to_record(value);
  crdt::Bytes key = crdt::record_key(kRotationKind, value.substr(1, 1));
  key += view_of(truncated_hash(value));
  return crdt::Record{std::move(key), crdt::Bytes(value)};
}

crdt::Result<Rotation> read_rotation(const std::string& cluster, const crdt::Record& record) {
  crdt::ByteReader in(record.value);
  if (in.byte() != kRotationMark) in.fail();
  Rotation rotation;
  rotation.generation = in.byte();
  const bool is_ours = in.length_prefixed(kClusterNameBytesMax) == cluster;
  rotation.from = read_key_list(in);
  rotation.to = read_key_list(in);
  in.fill(rotation.kept_hash);
  rotation.signatures.resize(rotation.from.size());
  for (Signature& signature : rotation.signatures) in.fill(signature.bytes);
  if (!in.at_end()) rotation.kept = read_hash_list(in, kKeptMax);
  if (!in.at_end() || rotation.generation == 0) {
    return crdt::Error("it is truncated or exceeds a limit");
  }
  if (!is_ours) return crdt::Error("it belongs to another cluster");
  if (to_record(cluster, rotation) != record) return crdt::Error("its encoding is not canonical");
  if (rotation.kept && truncated_hash(kept_list(*rotation.kept)) != rotation.kept_hash) {
    return crdt::Error("its list of records is not the one that was signed");
  }
  const crdt::Bytes body = rotation_body(cluster, rotation);
  auto signature = rotation.signatures.begin();
  for (const VerifyKey& key : rotation.from) {
    if (!verifies(key, kRotationPurpose, body, *signature++)) {
      return crdt::Error("an operator's signature is wrong");
    }
  }
  return rotation;
}

}  // namespace gossip
