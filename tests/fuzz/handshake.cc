// The handshake and the encrypted stream after it.
//
// The input is either raw bytes for one end, or a plan for splitting and altering a valid stream.
#include <algorithm>

#include "tests/gossip/crypto/channel_pair.h"
#include "tests/support/fuzz_target.h"

namespace {

using crdt::Bytes;
using crdt::BytesView;
using gossip::Role;
using gossip::SecureChannel;

// After one failure, a channel must refuse all further input.
void expect_dead(SecureChannel& channel) {
  CHECK(!channel.receive("more"));
  CHECK(!channel.established());
}

// Arbitrary bytes must never establish a link.
void feed_raw(Role role, BytesView bytes) {
  SecureChannel channel = gossip::make_channel(role);
  static_cast<void>(channel.start());
  while (!bytes.empty()) {
    const auto received = channel.receive(fuzz::take_piece(bytes));
    if (!received) return expect_dead(channel);
    CHECK(!received->established_now && received->frames.empty());
  }
  CHECK(!channel.established());
}

// Delivers `stream` in pieces, as `plan` directs. Sets `changed` if it flips a bit. Returns false
// if the receiver refuses a piece.
bool carry(BytesView stream, SecureChannel& to, BytesView& plan, gossip::Received& got,
           bool& changed) {
  while (!stream.empty()) {
    const std::size_t size = std::max<std::size_t>(1, fuzz::take_byte(plan));
    Bytes piece(stream.substr(0, plan.empty() ? stream.size() : size));
    stream.remove_prefix(piece.size());
    const std::uint8_t change = fuzz::take_byte(plan);
    if (change >= 0xf0) {  // Rare, so that most streams pass the handshake.
      piece[fuzz::take_byte(plan) % piece.size()] ^= static_cast<char>(1 << (change % 8));
      changed = true;
    }
    auto received = to.receive(piece);
    if (!received) return false;
    got.to_send += received->to_send;
    for (Bytes& frame : received->frames) got.frames.push_back(std::move(frame));
  }
  return true;
}

void feed_changed(BytesView plan) {
  gossip::ChannelPair pair;
  static_cast<void>(pair.responder.start());
  bool changed = false;
  gossip::Received first, second, third;
  const Bytes hello = pair.initiator.start();
  const bool shaken = carry(hello, pair.responder, plan, first, changed) &&
                      carry(first.to_send, pair.initiator, plan, second, changed) &&
                      carry(second.to_send, pair.responder, plan, third, changed);
  // An altered length may leave one end waiting for more bytes. No alteration may be accepted.
  if (!shaken || !pair.responder.established()) return CHECK(changed);
  CHECK(!changed);
  // 70,000 bytes need two messages.
  const std::size_t long_frame = fuzz::take_byte(plan) >= 0xf0 ? 70'000 : 7;
  const Bytes frames[] = {Bytes(fuzz::take_piece(plan)), Bytes(long_frame, 'x'), Bytes()};
  Bytes stream;
  for (const Bytes& frame : frames) stream += pair.initiator.encrypt(frame);
  stream += pair.initiator.rekey();
  stream += pair.initiator.encrypt("last");
  const bool intact = carry(stream, pair.responder, plan, third, changed);
  CHECK(intact || changed);
  if (!intact) return expect_dead(pair.responder);
  if (changed) return;  // The receiver is waiting for the rest of a message with an altered length.
  CHECK(third.frames.size() == 4 && third.frames.back() == "last");
  for (std::size_t i = 0; i < 3; ++i) CHECK(third.frames[i] == frames[i]);
}

}  // namespace

FUZZ_TARGET(handshake) {
  switch (fuzz::take_byte(bytes) % 3) {
    case 0:
      return feed_raw(Role::kInitiator, bytes);
    case 1:
      return feed_raw(Role::kResponder, bytes);
    default:
      return feed_changed(bytes);
  }
}
