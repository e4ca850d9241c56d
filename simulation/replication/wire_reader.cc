#include "simulation/replication/wire_reader.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <variant>

#include "gossip/protocol/wire.h"

namespace simulation {

// gossip/crypto/secure_channel.h describes the format.
std::vector<gossip::Message> WireReader::read(crdt::BytesView bytes, PlaintextLog& log) {
  constexpr std::size_t kLengthBytes = 2;
  constexpr char kLastPart = 0;
  std::vector<gossip::Message> messages;
  while (bytes.size() >= kLengthBytes && state_ != State::kOtherProtocol) {
    const std::size_t length = static_cast<std::size_t>(static_cast<unsigned char>(bytes[0])) << 8 |
                               static_cast<unsigned char>(bytes[1]);
    const auto plaintext = log.take(bytes.substr(kLengthBytes, length));
    bytes.remove_prefix(std::min(bytes.size(), kLengthBytes + length));
    if (!plaintext) continue;
    frame_.append(*plaintext, 1);
    if (plaintext->front() == kLastPart) read_frame(messages);
  }
  return messages;
}

void WireReader::read_frame(std::vector<gossip::Message>& messages) {
  auto frame = gossip::decode_frame(std::exchange(frame_, {}), names_);
  const bool hello =
      frame && !frame->empty() && std::holds_alternative<gossip::Hello>(frame->front());
  // The other end closes a link after a frame that it cannot decode.
  state_ = hello || (frame && state_ == State::kLink) ? State::kLink : State::kOtherProtocol;
  if (state_ == State::kLink) std::ranges::move(*frame, std::back_inserter(messages));
}

}  // namespace simulation
