#include "gossip/link/link.h"

#include "gossip/protocol/seed_dial.h"

namespace gossip {
namespace {

// Requests are split at these limits, which keep each message far below the frame size.
constexpr std::size_t kWantItemsMax = 256;
constexpr std::size_t kWantBytesMax = 256 << 10;

}  // namespace

std::string Link::dialed_address() const {
  const std::optional<std::string> seed = seed_of_dial(address);
  if (!seed) return address;
  return from.empty() ? *seed : from;
}

void Link::request(Want want) {
  const Want empty{{}, {}, want.stored};
  Want part = empty;
  std::size_t bytes = 0;
  const auto send_if_full = [&](std::size_t added) {
    bytes += added;
    const std::size_t items = part.documents.size() + part.records.size();
    if (items < kWantItemsMax && bytes <= kWantBytesMax) return;
    send(std::exchange(part, empty));
    bytes = 0;
  };
  for (DocumentVersion& document : want.documents) {
    const std::size_t size = document.key.size() + 16 * document.version.entries().size();
    part.documents.push_back(std::move(document));
    send_if_full(size);
  }
  for (crdt::Bytes& record : want.records) {
    const std::size_t size = record.size();
    part.records.push_back(std::move(record));
    send_if_full(size);
  }
  if (part != empty) send(part);
}

void Link::ping() {
  ++pings_sent;
  send(Ping{});
}

void Link::flush(crdt::Instant now, Output& output) {
  const Outbox::Batch batch = outbox.take();
  if (batch.frames.empty()) return;
  crdt::Bytes encrypted;
  for (const crdt::Bytes& frame : batch.frames) encrypted += channel.encrypt(frame);
  timers.on_sent(now, batch.expects_reply);
  output.sends.push_back({id, std::move(encrypted)});
}

}  // namespace gossip
