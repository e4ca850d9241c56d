#include "gossip/roster/join.h"

#include <algorithm>
#include <utility>

#include "crdt/base/byte_io.h"
#include "crdt/base/check.h"
#include "crdt/base/duration.h"
#include "gossip/crypto/node_signature.h"
#include "gossip/protocol/config.h"
#include "gossip/roster/join_refusal.h"
#include "gossip/roster/secret_share.h"
#include "gossip/roster/suffixes.h"

namespace gossip {
namespace {

using crdt::ByteReader;
using crdt::Bytes;
using crdt::BytesView;
using crdt::ByteWriter;
using crdt::Error;
using crdt::Result;

constexpr std::uint8_t kPreambleVersion = 1;
constexpr std::size_t kOperatorsMax = 64;
constexpr std::size_t kRefusalBytesMax = 1'024;

std::string ago(crdt::WallTime::duration span) { return crdt::duration_text(span) + " ago"; }

// Returns why the roster cannot take this member. Does not check the token.
std::optional<Error> conflict(const Roster& roster, const Member& member) {
  std::size_t count = 0;
  for (const auto& [key, status] : roster.members()) {
    const bool same = key == member.node_key;
    if (status.member.state == RosterState::kRemoved) {
      if (same) {
        return Error(std::string(kKeyRemoved) +
                     " from the cluster; join from an empty directory with a new token");
      }
      continue;
    }
    ++count;
    if (same) return Error(std::string(kAlreadyMember) + ", as " + status.member.name);
    if (status.member.name == member.name) {
      return Error("a member named " + member.name + std::string(kNameTaken));
    }
    if (status.member.address == member.address) {
      return Error(status.member.name + " already has the address " + member.address +
                   "; set this peer's address with --address");
    }
  }
  if (count > Config::kPeersMax) {
    return Error("the cluster has " + std::to_string(count) + " members, which is the limit");
  }
  // Two members with one suffix could give different tasks the same label.
  if (const auto owner = member_with_suffix(roster, member.suffix)) {
    return Error(*owner + " already has the task-number suffix " + member.suffix +
                 ", which this token also reserves; ask for a new token");
  }
  return std::nullopt;
}

}  // namespace

Bytes join_preamble(const TokenId& id) {
  Bytes preamble{'\0', static_cast<char>(kJoinPreambleBytes - 2),
                 static_cast<char>(kPreambleVersion)};
  return preamble += view_of(id);
}

bool begins_join_preamble(BytesView first_two) {
  return first_two == BytesView(join_preamble({})).substr(0, 2);
}

Result<TokenId> read_join_preamble(BytesView preamble) {
  CHECK(preamble.size() == kJoinPreambleBytes);
  if (preamble[2] != static_cast<char>(kPreambleVersion)) {
    return Error("it uses a join protocol that this version does not support");
  }
  TokenId id;
  std::copy(preamble.begin() + 3, preamble.end(), id.begin());
  return id;
}

JoinRequest request_to_join(const Token& token, const PrivateKey& identity, const std::string& name,
                            const std::string& address) {
  const Member member{public_key_of(identity), verify_key_of(identity), name, address,
                      token.permit.suffix,     RosterState::kJoining,   1};
  return {token.permit, member,
          sign_as_joiner(token.cluster, member, token.permit, token.seed, identity)};
}

Bytes encode(const JoinRequest& request) {
  ByteWriter out;
  out.length_prefixed(encode(request.permit));
  out.length_prefixed(encode(request.member));
  return out.bytes(encode(request.joiner)).take();
}

Result<JoinRequest> decode_join_request(BytesView bytes) {
  ByteReader in(bytes);
  const auto permit = decode_permit(in.length_prefixed(kEntryBytesMax));
  const auto member = decode_member(in.length_prefixed(kEntryBytesMax));
  JoinerProof joiner;
  in.fill(joiner.token.bytes);
  in.fill(joiner.node.bytes);
  if (!permit || !member || !in.at_end()) return Error("its request to join is malformed");
  return JoinRequest{*permit, *member, joiner};
}

Bytes encode(const JoinAnswer& answer) {
  ByteWriter out;
  out.length_prefixed(answer.refusal);
  out.varint(answer.entries.size());
  for (const crdt::Record& entry : answer.entries) {
    out.length_prefixed(entry.key);
    out.length_prefixed(entry.value);
  }
  out.varint(answer.operators.size());
  for (const VerifyKey& key : answer.operators) out.bytes(view_of(key.bytes));
  out.bytes(view_of(answer.cluster_secret.bytes));
  out.length_prefixed(answer.secrets);
  return out.take();
}

Result<JoinAnswer> decode_join_answer(BytesView bytes) {
  ByteReader in(bytes);
  JoinAnswer answer;
  answer.refusal = in.length_prefixed(kRefusalBytesMax);
  for (std::uint64_t left = in.varint(); left > 0 && !in.bad(); --left) {
    const BytesView key = in.length_prefixed(crdt::kRecordKeyBytesMax);
    const BytesView value = in.length_prefixed(kJoinEntriesBytesMax);
    answer.entries.push_back({Bytes(key), Bytes(value)});
  }
  for (std::uint64_t left = in.varint(); left > 0 && !in.bad(); --left) {
    if (answer.operators.size() == kOperatorsMax) in.fail();
    in.fill(answer.operators.emplace_back().bytes);
  }
  in.fill(answer.cluster_secret.bytes);
  answer.secrets = in.length_prefixed(kJoinSecretsBytesMax);
  if (!in.at_end()) return Error("the sponsor's answer is malformed");
  return answer;
}

Result<RosterEntry> validate_join(const Roster& roster, const JoinRequest& request,
                                  const PublicKey& node, crdt::WallTime now,
                                  const PrivateKey& sponsor) {
  const Permit& permit = request.permit;
  const Member& member = request.member;
  if (!roster.keys().knows(permit.operator_key) || !permit_verifies(roster.cluster(), permit)) {
    return Error("this token was not signed by an operator of this cluster");
  }
  if (member.node_key != node || member.state != RosterState::kJoining || member.version != 1 ||
      member.suffix != permit.suffix ||
      !joiner_verifies(roster.cluster(), member, permit, request.joiner)) {
    return Error(
        "this request was not signed with its token and the peer's key, or claims more than the "
        "token allows");
  }
  // During a network partition, two keys may have joined with one token. Each gets its original
  // answer while it is a member.
  const bool belongs = roster.find(node) != nullptr && !roster.removed(node);
  const std::vector<RosterEntry> joined = roster.joined_with(permit.id);
  for (const RosterEntry& used : joined) {
    if (used.member.node_key == node && belongs) return used;
  }
  for (const RosterEntry& used : joined) {
    if (used.member.node_key == node) continue;
    return Error("this token was already used by " + used.member.name + " (" +
                 short_key(used.member.node_key) + "); each new peer needs its own token");
  }
  if (!roster.is_operator(permit.operator_key)) {
    return Error(std::string(kSignerReplaced) + "; ask for a new token");
  }
  if (roster.withdrawn(permit.id)) {
    return Error("this token was withdrawn by an operator; ask for a new one");
  }
  if (permit.expires <= now) {
    return Error("this token expired " + ago(now - permit.expires) + "; ask for a new one");
  }
  if (const auto refusal = conflict(roster, member)) return *refusal;
  return countersign(roster.cluster(), member, permit, request.joiner, sponsor);
}

std::optional<Error> fault_of(const Token& token, const JoinAnswer& answer) {
  if (!answer.refusal.empty()) return Error(answer.refusal);
  // The operator keys control membership, so a sponsor must not be able to substitute them.
  if (hash_of({answer.operators.begin(), answer.operators.end()}) != token.operators) {
    return Error(
        "the responding peer has different operator keys than this token, so its response was "
        "discarded; tell the operator who gave you the token");
  }
  for (const crdt::Record& entry : answer.entries) {
    if (is_share(entry) || read_rotation(token.cluster, entry)) continue;
    const auto read = read_entry(token.cluster, entry);
    if (!read) return Error("the sponsor's roster is invalid: " + read.error().message);
  }
  return std::nullopt;
}

SecureChannelConfig joining_channel(Role role, const std::string& cluster, const TokenId& id,
                                    const PrivateKey& identity, const PreSharedKey& key) {
  SecureChannelConfig config;
  config.role = role;
  config.handshake.prologue = "muster join 1 cluster " + cluster + " token ";
  config.handshake.prologue += view_of(id);
  config.handshake.static_key = identity;
  config.handshake.pre_shared_key = key;
  config.allowed = [](const PublicKey&, BytesView) { return true; };
  return config;
}

namespace {

SecureChannelConfig joiners_channel(const Token& token, const Sponsor& sponsor,
                                    const PrivateKey& identity) {
  SecureChannelConfig config = joining_channel(Role::kInitiator, token.cluster, token.permit.id,
                                               identity, token.pre_shared_key);
  config.allowed = [key = sponsor.key](const PublicKey& proven, BytesView) {
    return proven == key;
  };
  return config;
}

}  // namespace

Joiner::Joiner(const Token& token, const Sponsor& sponsor, const PrivateKey& identity,
               const JoinRequest& request, crdt::Rng& rng)
    : id_(token.permit.id),
      request_(request),
      channel_(joiners_channel(token, sponsor, identity), rng) {}

Bytes Joiner::start() { return join_preamble(id_) + channel_.start(); }

Result<Bytes> Joiner::receive(BytesView bytes) {
  Result<Received> received = channel_.receive(bytes);
  if (!received) return received.error();
  Bytes out = std::move(received->to_send);
  if (received->established_now) {
    out += channel_.encrypt(encode(request_));
    asked_ = true;
  }
  for (const Bytes& frame : received->frames) {
    Result<JoinAnswer> answer = decode_join_answer(frame);
    if (!answer) return answer.error();
    answer_ = std::move(*answer);
  }
  return out;
}

}  // namespace gossip
