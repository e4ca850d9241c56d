// Encodes and decodes frames.
//
// A frame is a sequence of messages, each a kind byte, a varint length and a body. Messages that
// accompany every change have a custom encoding (gossip/protocol/change_wire.h). Most others use
// Cap'n Proto, packed if they are short, because they consist mostly of zeros.
//
// All input has hard limits, and kFrameBytesMax (gossip/crypto/secure_channel.h) limits the total.
// If a frame is malformed or exceeds a limit, all of its messages are rejected. Messages of an
// unknown kind are skipped.
#pragma once

#include <cstddef>
#include <utility>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "crdt/codec/compact_names.h"
#include "gossip/protocol/message.h"

namespace gossip {

inline constexpr std::size_t kMessagesMax = 4'096;       // Per frame: a full batch, plus answers.
inline constexpr std::size_t kNameBytesMax = 64;         // A peer's name.
inline constexpr std::size_t kFragmentPartMax = 65'536;  // So that fragments share a link fairly.

// Larger messages consist of documents and records, for which packing costs more than it saves.
// This also limits what a few bytes can unpack to.
inline constexpr std::size_t kPackedBytesMax = 4'096;

// Encodes one message. A Push is preceded by the definitions of all names that it refers to.
[[nodiscard]] crdt::Bytes encode(const Message& message);

// Encodes a Push once for all links. On each link, it must follow encode_names() of the result of
// DefinedNames::take_definitions().
[[nodiscard]] crdt::Bytes encode_push(std::uint64_t seq, bool firsthand, const crdt::Change& change,
                                      crdt::SentNames& names);
[[nodiscard]] crdt::Bytes encode_names(crdt::BytesView definitions);

// A decoded frame. Messages of unknown kinds are omitted and counted.
struct Frame {
  std::vector<Message> messages;
  std::size_t skipped = 0;
};

// `names` is the link's dictionary. The frame's definitions are added to it, even on an error.
[[nodiscard]] crdt::Result<Frame> read_frame(crdt::BytesView frame, crdt::ReceivedNames& names);
[[nodiscard]] inline crdt::Result<std::vector<Message>> decode_frame(crdt::BytesView frame,
                                                                     crdt::ReceivedNames& names) {
  crdt::Result<Frame> read = read_frame(frame, names);
  if (!read) return read.error();
  return std::move(read->messages);
}

}  // namespace gossip
