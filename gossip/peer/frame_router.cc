#include "gossip/peer/frame_router.h"

#include <optional>
#include <variant>

#include "crdt/base/check.h"
#include "gossip/protocol/wire.h"

namespace gossip {

using crdt::Instant;

bool FrameRouter::on_frame(Instant now, Link& link, crdt::BytesView frame) {
  const auto decoded = read_frame(frame, link.received_names);
  if (!decoded) {
    supervisor_.fail(now, link, LinkError{decoded.error().message});
    return false;
  }
  if (decoded->skipped > 0) peers_.count_skipped(link.key(), decoded->skipped);
  for (const Message& message : decoded->messages) {
    if (const LinkResult error = on_message(now, link, message)) {
      supervisor_.fail(now, link, *error);
      return false;
    }
  }
  return true;
}

LinkResult FrameRouter::on_message(Instant now, Link& link, const Message& message) {
  has_news_ |= !std::holds_alternative<Swim>(message);
  if (const auto* hello = std::get_if<Hello>(&message)) {
    if (auto error = validate(link, *hello)) return error;
    establish(now, link, *hello);
  } else if (!link.hello) {
    return LinkError{"its first message was not Hello"};
  } else if (const auto* swim = std::get_if<Swim>(&message)) {
    has_news_ |= detector_.on_swim(now, link, *swim);
  } else if (const auto* addresses = std::get_if<Addresses>(&message)) {
    seeds_.on_addresses(link, *addresses);
  } else if (const auto* step = std::get_if<BulletinStep>(&message)) {
    bulletins_.on_message(link, *step);
  } else {
    return replicator_.on_message(now, link, message);
  }
  return std::nullopt;
}

LinkResult FrameRouter::validate(const Link& link, const Hello& hello) {
  if (link.hello) return LinkError{"it sent Hello twice"};
  if (hello.epoch == self_.epoch) return LinkError{"it announces this process's own replica id"};
  for (const auto& [id, other] : links_) {
    // The changes and cursors of the two peers would be indistinguishable.
    if (other.hello && other.hello->epoch == hello.epoch && other.key() != link.key()) {
      return LinkError{"it announces another peer's replica id"};
    }
  }
  const RemotePeer* peer = peers_.find(link);
  CHECK(peer != nullptr);
  if (profiles_.admits(peer->config, hello)) return std::nullopt;
  return LinkError{.reason = "it is too old", .violation = false, .is_logged = true};
}

void FrameRouter::establish(Instant now, Link& link, const Hello& hello) {
  const RemotePeer* peer = peers_.find(link);
  CHECK(peer != nullptr);
  if (peer->link != nullptr) {
    output_.info("a newer link with " + link.name + " replaces the old one");
    supervisor_.close(now, *peer->link);
  }
  link.hello = hello;
  link.their_head = hello.head;
  peers_.attach(link);
  profiles_.on_hello(now, peer->config, hello);
  dialer_.on_established(link.key());
  detector_.on_established(now, link);
  seeds_.on_established(link, *peer);
  profiles_.warn_about_mismatches(link, roster_.find(self_.key) != nullptr);
  replicator_.on_established(now, link);
  bulletins_.on_established(link);
}

}  // namespace gossip
