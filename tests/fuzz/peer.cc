// A complete peer that receives arbitrary frames from an authenticated member.
//
// The peer may drop the link, but it must not crash or lose its own data.
#include "gossip/protocol/change_wire.h"
#include "tests/support/fuzz_target.h"
#include "tests/support/gossip/hostile_peer.h"

FUZZ_TARGET(peer) {
  const bool introduced = fuzz::take_byte(bytes) % 8 != 0;
  test::LonePeer victim({test::hostile_config(1, "liar")});
  victim.write("k", "title", "its own");
  const auto before = victim.data();
  test::HostilePeer attacker(victim);
  introduced ? attacker.begin() : attacker.shake_hands();
  while (!bytes.empty() && !attacker.dropped()) {
    const crdt::BytesView piece = fuzz::take_piece(bytes);
    if (piece.empty()) {
      victim.pass(std::chrono::seconds(1));
    } else {
      attacker.send_frame(piece);
    }
  }
  victim.pass(std::chrono::seconds(60));
  static_cast<void>(victim.status());
  // Input may add documents and records, but must not remove existing rows.
  for (const auto& [key, value] : before) CHECK(victim.data().contains(key));
}
