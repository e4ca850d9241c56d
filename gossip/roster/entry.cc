#include "gossip/roster/entry.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "crdt/base/byte_io.h"
#include "crdt/base/check.h"
#include "gossip/crypto/node_signature.h"
#include "gossip/crypto/noise_hash.h"

namespace gossip {
namespace {

using crdt::ByteReader;
using crdt::Bytes;
using crdt::BytesView;
using crdt::ByteWriter;
using crdt::Error;
using crdt::Result;

constexpr std::string_view kEntryPurpose = "muster roster entry 1";
constexpr std::string_view kPermitPurpose = "muster permit 1";
constexpr std::string_view kJoinerPurpose = "muster join 1";
constexpr std::string_view kJoiningNodePurpose = "muster joining node 1";
constexpr std::string_view kSponsorPurpose = "muster sponsor 1";

enum ProofKind : std::uint8_t { kByOperator, kByToken, kBySelf };

std::string read_text(ByteReader& in, std::size_t bytes_max) {
  const BytesView text = in.length_prefixed(bytes_max);
  const auto plain = [](char c) { return c > ' ' && c < 0x7f; };
  if (text.empty() || !std::all_of(text.begin(), text.end(), plain)) in.fail();
  return std::string(text);
}

char read_suffix(ByteReader& in) {
  const char suffix = static_cast<char>(in.byte());
  if (suffix < 'a' || suffix > 'z') in.fail();
  return suffix;
}

Member read_member(ByteReader& in) {
  Member member;
  in.fill(member.node_key.bytes);
  in.fill(member.signing_key.bytes);
  member.name = read_text(in, kMemberNameBytesMax);
  member.address = read_text(in, kMemberAddressBytesMax);
  member.suffix = read_suffix(in);
  const std::uint8_t state = in.byte();
  if (state > static_cast<std::uint8_t>(RosterState::kRemoved)) in.fail();
  member.state = static_cast<RosterState>(state);
  member.version = in.varint();
  if (member.version == 0) in.fail();
  return member;
}

Permit read_permit(ByteReader& in) {
  Permit permit;
  in.fill(permit.id);
  permit.expires = crdt::WallTime(std::chrono::seconds(in.varint() & 0xffff'ffff'ff));
  permit.suffix = read_suffix(in);
  in.fill(permit.token_key.bytes);
  in.fill(permit.operator_key.bytes);
  in.fill(permit.signature.bytes);
  return permit;
}

Bytes permit_body(const std::string& cluster, const Permit& permit) {
  ByteWriter out;
  out.length_prefixed(cluster);
  const auto seconds = std::chrono::floor<std::chrono::seconds>(permit.expires.time_since_epoch());
  out.bytes(view_of(permit.id)).varint(static_cast<std::uint64_t>(seconds.count()));
  out.byte(static_cast<std::uint8_t>(permit.suffix));
  out.bytes(view_of(permit.token_key.bytes)).bytes(view_of(permit.operator_key.bytes));
  return out.take();
}

Bytes member_body(const std::string& cluster, const Member& member) {
  ByteWriter out;
  out.length_prefixed(cluster);
  return out.bytes(encode(member)).take();
}

Bytes joining_node_body(const std::string& cluster, const Member& member, const Permit& permit) {
  ByteWriter out;
  return out.bytes(member_body(cluster, member)).bytes(encode(permit)).take();
}

Bytes sponsor_body(const std::string& cluster, const Member& member, const Permit& permit,
                   const JoinerProof& joiner) {
  ByteWriter out;
  return out.bytes(joining_node_body(cluster, member, permit)).bytes(encode(joiner)).take();
}

void write_proof(ByteWriter& out, const OperatorProof& proof) {
  out.byte(kByOperator);
  out.bytes(view_of(proof.key.bytes)).bytes(view_of(proof.signature.bytes));
}

void write_proof(ByteWriter& out, const TokenProof& proof) {
  out.byte(kByToken);
  out.bytes(encode(proof.permit)).bytes(encode(proof.joiner));
  out.bytes(view_of(proof.sponsor.bytes)).bytes(view_of(proof.countersignature.bytes));
}

void write_proof(ByteWriter& out, const SelfProof& proof) {
  out.byte(kBySelf);
  out.bytes(view_of(proof.signature.bytes));
}

void read_proof(ByteReader& in, RosterEntry& entry) {
  const std::uint8_t kind = in.byte();
  if (kind == kByOperator) {
    OperatorProof proof;
    in.fill(proof.key.bytes);
    in.fill(proof.signature.bytes);
    entry.proof = proof;
  } else if (kind == kByToken) {
    TokenProof proof;
    proof.permit = read_permit(in);
    in.fill(proof.joiner.token.bytes);
    in.fill(proof.joiner.node.bytes);
    in.fill(proof.sponsor.bytes);
    in.fill(proof.countersignature.bytes);
    entry.proof = proof;
  } else if (kind == kBySelf) {
    SelfProof proof;
    in.fill(proof.signature.bytes);
    entry.proof = proof;
  } else {
    in.fail();
  }
}

// Returns why a proof is invalid, or nullopt if it is valid.
std::optional<std::string> proof_error(const std::string& cluster, const Member& member,
                                       const OperatorProof& proof) {
  if (!keys_match(member.signing_key, member.node_key)) {
    return "its signing key does not belong to the peer";
  }
  const bool valid =
      verifies(proof.key, kEntryPurpose, member_body(cluster, member), proof.signature);
  return valid ? std::nullopt : std::optional<std::string>("its operator's signature is wrong");
}

std::optional<std::string> proof_error(const std::string& cluster, const Member& member,
                                       const TokenProof& proof) {
  if (!permit_verifies(cluster, proof.permit)) return "its token's signature is wrong";
  if (!joiner_verifies(cluster, member, proof.permit, proof.joiner)) {
    return "it was not signed with its token and the peer's key";
  }
  const Bytes body = sponsor_body(cluster, member, proof.permit, proof.joiner);
  if (!verifies(proof.sponsor, kSponsorPurpose, body, proof.countersignature)) {
    return "its sponsor's signature is wrong";
  }
  // A token permits only the first entry. Operators or the node itself sign the later ones.
  if (member.state != RosterState::kJoining || member.version != 1 ||
      member.suffix != proof.permit.suffix) {
    return "it claims more than its token allows";
  }
  return std::nullopt;
}

std::optional<std::string> proof_error(const std::string& cluster, const Member& member,
                                       const SelfProof& proof) {
  if (member.state == RosterState::kRemoved) return "only an operator can remove a peer";
  if (member.version > kSelfVersionMax) return "its version is too high for a self-signed entry";
  const bool valid =
      verifies(member.signing_key, kEntryPurpose, member_body(cluster, member), proof.signature);
  return valid ? std::nullopt : std::optional<std::string>("its own signature is wrong");
}

Bytes key_of(const Member& member, BytesView value) {
  Bytes key = crdt::record_key(kRosterKind, view_of(member.node_key.bytes));
  return key += view_of(blake2b({value})).substr(0, kKeyBytes);
}

}  // namespace

std::string_view name_of(RosterState state) {
  constexpr std::array<std::string_view, 4> kNames{"joining", "active", "draining", "removed"};
  return kNames.at(static_cast<std::size_t>(state));
}

Permit make_permit(const std::string& cluster, const SigningSeed& operator_seed, const TokenId& id,
                   crdt::WallTime expires, char suffix, const VerifyKey& token_key) {
  Permit permit{id,
                std::chrono::floor<std::chrono::seconds>(expires),
                suffix,
                token_key,
                verify_key_of(operator_seed),
                {}};
  permit.signature = sign(operator_seed, kPermitPurpose, permit_body(cluster, permit));
  return permit;
}

bool permit_verifies(const std::string& cluster, const Permit& permit) {
  return verifies(permit.operator_key, kPermitPurpose, permit_body(cluster, permit),
                  permit.signature);
}

RosterEntry sign_as_operator(const std::string& cluster, const Member& member,
                             const SigningSeed& seed) {
  const Signature signature = sign(seed, kEntryPurpose, member_body(cluster, member));
  return {member, OperatorProof{verify_key_of(seed), signature}};
}

RosterEntry sign_as_self(const std::string& cluster, const Member& member,
                         const PrivateKey& identity) {
  return {member, SelfProof{sign(identity, kEntryPurpose, member_body(cluster, member))}};
}

JoinerProof sign_as_joiner(const std::string& cluster, const Member& member, const Permit& permit,
                           const SigningSeed& token_seed, const PrivateKey& identity) {
  return {sign(token_seed, kJoinerPurpose, member_body(cluster, member)),
          sign(identity, kJoiningNodePurpose, joining_node_body(cluster, member, permit))};
}

bool joiner_verifies(const std::string& cluster, const Member& member, const Permit& permit,
                     const JoinerProof& joiner) {
  return verifies(permit.token_key, kJoinerPurpose, member_body(cluster, member), joiner.token) &&
         keys_match(member.signing_key, member.node_key) &&
         verifies(member.signing_key, kJoiningNodePurpose,
                  joining_node_body(cluster, member, permit), joiner.node);
}

RosterEntry countersign(const std::string& cluster, const Member& member, const Permit& permit,
                        const JoinerProof& joiner, const PrivateKey& sponsor) {
  const Bytes body = sponsor_body(cluster, member, permit, joiner);
  return {member,
          TokenProof{permit, joiner, verify_key_of(sponsor), sign(sponsor, kSponsorPurpose, body)}};
}

Bytes encode(const Member& member) {
  ByteWriter out;
  out.bytes(view_of(member.node_key.bytes)).bytes(view_of(member.signing_key.bytes));
  out.length_prefixed(member.name);
  out.length_prefixed(member.address);
  out.byte(static_cast<std::uint8_t>(member.suffix));
  out.byte(static_cast<std::uint8_t>(member.state));
  return out.varint(member.version).take();
}

Bytes encode(const Permit& permit) {
  ByteWriter out;
  const auto seconds = std::chrono::floor<std::chrono::seconds>(permit.expires.time_since_epoch());
  out.bytes(view_of(permit.id)).varint(static_cast<std::uint64_t>(seconds.count()));
  out.byte(static_cast<std::uint8_t>(permit.suffix));
  out.bytes(view_of(permit.token_key.bytes)).bytes(view_of(permit.operator_key.bytes));
  return out.bytes(view_of(permit.signature.bytes)).take();
}

Bytes encode(const JoinerProof& joiner) {
  return ByteWriter().bytes(view_of(joiner.token.bytes)).bytes(view_of(joiner.node.bytes)).take();
}

Result<Member> decode_member(BytesView bytes) {
  ByteReader in(bytes);
  Member member = read_member(in);
  if (!in.at_end()) return Error("a roster member is truncated or exceeds a limit");
  return member;
}

Result<Permit> decode_permit(BytesView bytes) {
  ByteReader in(bytes);
  const Permit permit = read_permit(in);
  if (!in.at_end() || encode(permit) != bytes) return Error("a permit is truncated");
  return permit;
}

crdt::Record to_record(const std::string& cluster, const RosterEntry& entry) {
  ByteWriter out;
  out.bytes(member_body(cluster, entry.member));
  std::visit([&](const auto& proof) { write_proof(out, proof); }, entry.proof);
  Bytes value = out.take();
  CHECK(value.size() <= kEntryBytesMax);
  Bytes key = key_of(entry.member, value);
  return {std::move(key), std::move(value)};
}

Result<crdt::Record> to_record(BytesView value) {
  ByteReader in(value);
  static_cast<void>(read_text(in, kClusterNameBytesMax));
  const Member member = read_member(in);
  if (in.bad() || value.size() > kEntryBytesMax) return Error("the record is not a roster entry");
  return crdt::Record{key_of(member, value), Bytes(value)};
}

Result<RosterEntry> read_entry(const std::string& cluster, const crdt::Record& record) {
  if (record.value.size() > kEntryBytesMax) return Error("it is too long");
  ByteReader in(record.value);
  const std::string of = read_text(in, kClusterNameBytesMax);
  RosterEntry entry;
  entry.member = read_member(in);
  read_proof(in, entry);
  if (!in.at_end()) return Error("it is truncated or exceeds a limit");
  if (of != cluster) return Error("it belongs to another cluster, " + of);
  // An entry must have one encoding and one key. Otherwise stores could hold different copies.
  if (to_record(cluster, entry) != record) return Error("its encoding is not canonical");
  const auto wrong = std::visit(
      [&](const auto& proof) { return proof_error(cluster, entry.member, proof); }, entry.proof);
  if (wrong) return Error(*wrong);
  return entry;
}

std::string short_key(const PublicKey& key) { return to_hex(key).substr(0, 16); }
std::string short_id(const TokenId& id) { return crdt::to_hex(view_of(id)).substr(0, 16); }

}  // namespace gossip
