#include "gossip/protocol/wire.h"

#include <optional>

#include "crdt/base/byte_io.h"
#include "gossip/protocol/addresses_wire.h"
#include "gossip/protocol/capnp_wire.h"
#include "gossip/protocol/change_wire.h"
#include "gossip/protocol/compare_wire.h"

namespace gossip {
namespace {

using crdt::Bytes;
using crdt::BytesView;
using crdt::Error;
using crdt::Result;

// The first byte of a message.
enum Kind : std::uint8_t {
  kUnpacked,
  kPacked,
  kNames,
  kPush,
  kPushed,
  kCompare,
  kAddresses,
  kRemoval,
  kBulletin
};

// Holds nullopt for a message that the caller skips.
using Decoded = Result<std::optional<Message>>;

Bytes removal_body(const Removal& removal) {
  const char step = static_cast<char>(removal.step);
  return crdt::ByteWriter()
      .bytes({&step, 1})
      .varint(removal.attempt)
      .length_prefixed(removal.entry)
      .take();
}

Decoded decode_removal(BytesView body) {
  crdt::ByteReader in(body);
  const auto step = static_cast<Removal::Step>(in.byte());
  const std::uint64_t attempt = in.varint();
  const BytesView entry = in.length_prefixed();
  if (in.bad() || attempt > UINT32_MAX) return Error("malformed removal message");
  if (step > Removal::Step::kRefuse) return std::optional<Message>();
  return std::optional<Message>(Removal{step, static_cast<std::uint32_t>(attempt), Bytes(entry)});
}

Bytes bulletin_body(const BulletinStep& step) {
  return crdt::ByteWriter()
      .byte(static_cast<std::uint8_t>(step.kind))
      .number(step.bulletin.author.value)
      .varint(step.bulletin.version)
      .length_prefixed(step.bulletin.body)
      .take();
}

Decoded decode_bulletin(BytesView body) {
  crdt::ByteReader in(body);
  BulletinStep step{static_cast<BulletinStep::Kind>(in.byte()),
                    {{in.number()}, in.varint(), Bytes(in.length_prefixed(Bulletin::kBytesMax))}};
  if (step.kind > BulletinStep::Kind::kDelivery) return std::optional<Message>();
  if (in.bad()) return Error("malformed bulletin");
  return std::optional<Message>(std::move(step));
}

Decoded decode(std::uint8_t kind, BytesView body, crdt::ReceivedNames& names) {
  switch (kind) {
    case kUnpacked:
    case kPacked:
      return decode_capnp(body, kind == kPacked);
    case kNames:
      if (!names.define(body)) return Error("name definitions exceed a limit");
      return std::optional<Message>();
    case kPush: {
      Result<Push> push = decode_push(body, names);
      if (!push) return push.error();
      return std::optional<Message>(std::move(*push));
    }
    case kPushed: {
      Result<Pushed> pushed = decode_pushed(body);
      if (!pushed) return pushed.error();
      return std::optional<Message>(std::move(*pushed));
    }
    case kCompare: {
      auto compare = decode_compare(body);
      if (!compare) return compare.error();
      return *compare ? std::optional<Message>(std::move(**compare)) : std::nullopt;
    }
    case kAddresses: {
      Result<Addresses> addresses = decode_addresses(body);
      if (!addresses) return addresses.error();
      return std::optional<Message>(std::move(*addresses));
    }
    case kRemoval:
      return decode_removal(body);
    case kBulletin:
      return decode_bulletin(body);
    default:
      return std::optional<Message>();
  }
}

Bytes framed(Kind kind, BytesView body) {
  const char first = static_cast<char>(kind);
  return crdt::ByteWriter().bytes({&first, 1}).varint(body.size()).bytes(body).take();
}

Bytes encode_whole(const Push& push) {
  crdt::SentNames names;
  const Bytes encoded = encode_push(push.seq, push.firsthand, push.change, names);
  return encode_names(crdt::DefinedNames().take_definitions(names)) + encoded;
}

}  // namespace

Bytes encode_names(BytesView definitions) { return framed(kNames, definitions); }

Bytes encode_push(std::uint64_t seq, bool firsthand, const crdt::Change& change,
                  crdt::SentNames& names) {
  return framed(kPush, push_body(seq, firsthand, change, names));
}

Bytes encode(const Message& message) {
  if (const auto* push = std::get_if<Push>(&message)) return encode_whole(*push);
  if (const auto* pushed = std::get_if<Pushed>(&message)) {
    return framed(kPushed, pushed_body(*pushed));
  }
  if (const auto* compare = std::get_if<Compare>(&message)) {
    return framed(kCompare, compare_body(*compare));
  }
  if (const auto* addresses = std::get_if<Addresses>(&message)) {
    return framed(kAddresses, addresses_body(*addresses));
  }
  if (const auto* removal = std::get_if<Removal>(&message)) {
    return framed(kRemoval, removal_body(*removal));
  }
  if (const auto* step = std::get_if<BulletinStep>(&message)) {
    return framed(kBulletin, bulletin_body(*step));
  }
  const CapnpBody encoded = capnp_body(message);
  return framed(encoded.packed ? kPacked : kUnpacked, encoded.body);
}

Result<Frame> read_frame(BytesView frame, crdt::ReceivedNames& names) {
  Frame read;
  crdt::ByteReader in(frame);
  for (std::size_t count = 0; !in.at_end(); ++count) {
    if (count == kMessagesMax) return Error("a frame has too many messages");
    const std::uint8_t kind = in.byte();
    const BytesView body = in.bytes(in.varint());
    if (in.bad()) return Error("a frame is truncated");
    Decoded message = decode(kind, body, names);
    if (!message) return message.error();
    if (*message) {
      read.messages.push_back(std::move(**message));
    } else if (kind != kNames) {
      ++read.skipped;
    }
  }
  return read;
}

}  // namespace gossip
