#include "gossip/roster/secret_share.h"

#include "crdt/base/byte_io.h"
#include "gossip/crypto/sealed_box.h"
#include "gossip/crypto/signing_keys.h"

namespace gossip {
namespace {

constexpr std::size_t kShareHeaderBytes = kKeyBytes + sizeof(SecretId);
constexpr std::uint64_t kSecretMicrosMax = std::uint64_t{1} << 61;  // Leaves room for arithmetic.

template <class Id>
Id leading_bytes(crdt::BytesView bytes) {
  Id id{};
  crdt::ByteReader(bytes).fill(id);
  return id;
}

template <class Id>
void write_id_set(crdt::ByteWriter& out, const std::set<Id>& ids) {
  out.varint(ids.size());
  for (const Id& id : ids) out.bytes(view_of(id));
}

template <class Id>
void read_id_set(crdt::ByteReader& in, std::set<Id>& ids) {
  for (std::uint64_t left = in.varint(); left > 0 && !in.bad(); --left) {
    Id id{};
    in.fill(id);
    ids.insert(id);
  }
}

}  // namespace

KeyPrefix prefix_of(const PublicKey& node) { return leading_bytes<KeyPrefix>(view_of(node.bytes)); }

SecretId RotatedSecret::id() const {
  return leading_bytes<SecretId>(
      view_of(derive_key(key, "muster secret id 1", encode(*this)).bytes));
}

bool RotatedSecret::excludes(const PublicKey& node) const {
  return excluded.contains(prefix_of(node));
}

crdt::Bytes encode(const RotatedSecret& secret) {
  crdt::ByteWriter out;
  out.bytes(view_of(secret.key.bytes));
  out.varint(static_cast<std::uint64_t>(secret.made.time_since_epoch().count()));
  write_id_set(out, secret.replaces);
  write_id_set(out, secret.excluded);
  return out.take();
}

std::optional<RotatedSecret> decode_rotated_secret(crdt::BytesView bytes) {
  crdt::ByteReader in(bytes);
  RotatedSecret secret;
  in.fill(secret.key.bytes);
  const std::uint64_t made = in.varint();
  read_id_set(in, secret.replaces);
  read_id_set(in, secret.excluded);
  if (!in.at_end() || made > kSecretMicrosMax) return std::nullopt;
  secret.made = crdt::WallTime(std::chrono::microseconds(made));
  return secret;
}

crdt::Bytes share_prefix(const PublicKey& node) {
  return crdt::record_key(kShareKind, view_of(node.bytes));
}

crdt::Bytes share_key(const PublicKey& node, const SecretId& id) {
  return share_prefix(node).append(view_of(id));
}

std::optional<crdt::Record> make_share(const RotatedSecret& secret, const PublicKey& node) {
  if (secret.excludes(node)) return std::nullopt;
  const auto box = seal_box(node, encode(secret));
  if (!box) return std::nullopt;
  return share_from_value(share_key(node, secret.id()).substr(1) + *box);
}

std::optional<RotatedSecret> open_share(const crdt::Record& share, const PrivateKey& identity) {
  if (!is_share(share)) return std::nullopt;
  const auto plain = open_box(identity, crdt::BytesView(share.value).substr(kShareHeaderBytes));
  auto secret = plain ? decode_rotated_secret(*plain) : std::nullopt;
  if (!secret || secret->id() != secret_id_of(share)) return std::nullopt;
  return secret;
}

std::optional<crdt::Record> share_from_value(crdt::BytesView value) {
  if (value.size() <= kShareHeaderBytes) return std::nullopt;
  return crdt::Record{crdt::record_key(kShareKind, value.substr(0, kShareHeaderBytes)),
                      crdt::Bytes(value)};
}

bool is_share(const crdt::Record& record) {
  return record.key.starts_with(kShareKind) && share_from_value(record.value) == record;
}

SecretId secret_id_of(const crdt::Record& share) {
  return leading_bytes<SecretId>(crdt::BytesView(share.value).substr(kKeyBytes));
}

}  // namespace gossip
