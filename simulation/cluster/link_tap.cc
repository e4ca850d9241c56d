#include "simulation/cluster/link_tap.h"

#include <utility>

#include "crdt/base/check.h"
#include "gossip/peer/peer.h"

namespace simulation {
namespace {

// Returns a channel that impersonates `self`.
gossip::SecureChannel channel_of(const gossip::Config& self, gossip::Role role, crdt::Rng& rng) {
  gossip::SecureChannelConfig config;
  config.role = role;
  config.handshake.prologue = gossip::link_prologue(self.cluster);
  config.handshake.static_key = self.identity;
  config.payload = self.software;
  config.allowed = [](const gossip::PublicKey&, crdt::BytesView) { return true; };
  return gossip::SecureChannel(std::move(config), rng);
}

}  // namespace

LinkTap::LinkTap(const gossip::Config& dialler, const gossip::Config& accepter, crdt::Rng& rng,
                 Pass pass)
    : pass_(std::move(pass)),
      dialler_{channel_of(accepter, gossip::Role::kResponder, rng), {}},
      accepter_{channel_of(dialler, gossip::Role::kInitiator, rng), {}} {}

LinkTap::Out LinkTap::start() { return {dialler_.channel.start(), accepter_.channel.start()}; }

LinkTap::Out LinkTap::bytes(bool from_dialler, crdt::BytesView bytes) {
  End& from = from_dialler ? dialler_ : accepter_;
  End& to = from_dialler ? accepter_ : dialler_;
  auto received = from.channel.receive(bytes);
  if (!received) {
    // Network faults apply after the tap, so it reads exactly what a peer sent. Only a handshake
    // can fail, when the peer answers a corrupted or replayed message. The remote key is set when
    // the handshake completes, even within this call, and remains set after an error.
    const bool was_established = from.channel.remote_static().has_value();
    CHECK(!was_established);
    return {};
  }
  for (const crdt::Bytes& frame : received->frames) {
    to.waiting.push_back(pass_(from_dialler, frame));
  }
  crdt::Bytes back = std::move(received->to_send);
  if (received->established_now) back += deliver(from);
  crdt::Bytes on = deliver(to);
  if (from_dialler) return {std::move(back), std::move(on)};
  return {std::move(on), std::move(back)};
}

crdt::Bytes LinkTap::deliver(End& end) {
  crdt::Bytes encrypted;
  if (!end.channel.established()) return encrypted;
  for (const crdt::Bytes& frame : std::exchange(end.waiting, {})) {
    encrypted += end.channel.encrypt(frame);
  }
  return encrypted;
}

}  // namespace simulation
