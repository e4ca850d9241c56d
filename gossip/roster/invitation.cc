#include "gossip/roster/invitation.h"

#include <utility>

#include "crdt/base/byte_io.h"

namespace gossip {
namespace {

using crdt::ByteReader;
using crdt::Bytes;
using crdt::BytesView;
using crdt::ByteWriter;
using crdt::Error;
using crdt::Result;

constexpr std::string_view kWithdrawalPurpose = "muster withdrawal 1";

// The tag follows the id in a record's key, and is the first byte of its value.
constexpr char kPermitTag = 'p';
constexpr char kWithdrawalTag = 'w';

Bytes withdrawal_body(const std::string& cluster, const TokenId& id) {
  return ByteWriter().length_prefixed(cluster).bytes(view_of(id)).take();
}

bool withdrawal_verifies(const std::string& cluster, const Withdrawal& withdrawal) {
  return verifies(withdrawal.operator_key, kWithdrawalPurpose,
                  withdrawal_body(cluster, withdrawal.id), withdrawal.signature);
}

Bytes key_of(const TokenId& id, char tag) {
  return crdt::record_key(kInvitationKind, view_of(id)) += tag;
}

Bytes value_of(const std::string& cluster, const Permit& permit) {
  ByteWriter out;
  out.byte(kPermitTag).length_prefixed(cluster).bytes(encode(permit));
  return out.take();
}

Bytes value_of(const std::string& cluster, const Withdrawal& withdrawal) {
  ByteWriter out;
  out.byte(kWithdrawalTag).length_prefixed(cluster).bytes(view_of(withdrawal.id));
  out.bytes(view_of(withdrawal.operator_key.bytes)).bytes(view_of(withdrawal.signature.bytes));
  return out.take();
}

struct Read {
  std::string cluster;
  Invitation invitation;
};

Result<Read> read_value(BytesView value) {
  const Error malformed("the record is not an invitation");
  ByteReader in(value);
  const char tag = static_cast<char>(in.byte());
  Read read{std::string(in.length_prefixed(kClusterNameBytesMax)), {}};
  if (in.bad()) return malformed;
  if (tag == kPermitTag) {
    const auto permit = decode_permit(in.bytes(in.left()));
    if (!permit) return permit.error();
    read.invitation = *permit;
    return read;
  }
  Withdrawal withdrawal;
  in.fill(withdrawal.id).fill(withdrawal.operator_key.bytes).fill(withdrawal.signature.bytes);
  if (tag != kWithdrawalTag || !in.at_end()) return malformed;
  read.invitation = withdrawal;
  return read;
}

}  // namespace

Withdrawal withdraw(const std::string& cluster, const SigningSeed& operator_seed,
                    const TokenId& id) {
  return {id, verify_key_of(operator_seed),
          sign(operator_seed, kWithdrawalPurpose, withdrawal_body(cluster, id))};
}

crdt::Record to_record(const std::string& cluster, const Invitation& invitation) {
  const bool permits = std::holds_alternative<Permit>(invitation);
  return std::visit(
      [&](const auto& kind) -> crdt::Record {
        return {key_of(kind.id, permits ? kPermitTag : kWithdrawalTag), value_of(cluster, kind)};
      },
      invitation);
}

Result<crdt::Record> invitation_record(BytesView value) {
  const auto read = read_value(value);
  if (!read) return read.error();
  return to_record(read->cluster, read->invitation);
}

Result<Invitation> read_invitation(const std::string& cluster, const crdt::Record& record) {
  auto read = read_value(record.value);
  if (!read) return read.error();
  if (read->cluster != cluster) return Error("it belongs to another cluster, " + read->cluster);
  if (to_record(cluster, read->invitation) != record) {
    return Error("its encoding is not canonical");
  }
  const auto* permit = std::get_if<Permit>(&read->invitation);
  const bool valid = permit != nullptr
                         ? permit_verifies(cluster, *permit)
                         : withdrawal_verifies(cluster, std::get<Withdrawal>(read->invitation));
  if (!valid) return Error("its operator's signature is wrong");
  return read->invitation;
}

}  // namespace gossip
