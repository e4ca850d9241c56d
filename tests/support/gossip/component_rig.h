// The store, tables and established links that gossip's components need, for testing them without a
// Peer. The test plays the remote peers by calling the component and reading the links' outboxes.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "crdt/base/check.h"
#include "crdt/document/edit.h"
#include "crdt/repository/repository.h"
#include "gossip/cluster/peer_table.h"
#include "gossip/cluster/topology.h"
#include "gossip/link/link.h"
#include "gossip/link/local_node.h"
#include "gossip/link/refusals.h"
#include "gossip/protocol/wire.h"
#include "node/engine/memory_store.h"
#include "tests/gossip/crypto/channel_pair.h"

namespace test {

// Remote peers are numbered from 2. Peer n has link id n, replica id n and address "pn:7100".
struct ComponentRig {
  ComponentRig() {
    repository.use(txn);
    CHECK(repository.open());
    repository.begin_epoch(self.epoch);
  }

  static gossip::PublicKey key_of(std::uint8_t n) { return public_key_of(gossip::test_key(n)); }

  gossip::PeerConfig add_peer(std::uint8_t n) {
    const std::string name = "p" + std::to_string(n);
    gossip::PeerConfig peer{name, name + ":7100", key_of(n)};
    peers.add(peer);
    return peer;
  }

  // Adds the peer, with a link that has completed the handshake and received Hello.
  gossip::Link& connect(std::uint8_t n) {
    const auto channel = [](gossip::Role role, std::uint8_t key) {
      gossip::SecureChannelConfig config = gossip::channel_config(role);
      config.handshake.static_key = gossip::test_key(key);
      config.allowed = [](const gossip::PublicKey&, crdt::BytesView) { return true; };
      return gossip::make_channel(std::move(config));
    };
    gossip::ChannelPair pair{channel(gossip::Role::kInitiator, 1),
                             channel(gossip::Role::kResponder, n)};
    pair.establish();
    const gossip::LinkId id{n};
    gossip::Link& link =
        links.try_emplace(id, id, std::move(pair.initiator), now, self.config).first->second;
    link.name = add_peer(n).name;
    link.hello.emplace().epoch = crdt::ReplicaId{n};
    peers.attach(link);
    return link;
  }

  // Like connect(), with both scans complete, so that changes are pushed.
  gossip::Link& connect_live(std::uint8_t n) {
    gossip::Link& link = connect(n);
    link.resume_received = gossip::Resume{1};
    link.sender.resume(1, repository.head(), 1);
    const gossip::Offer ours = link.sender.next_offer(repository, link.hello->epoch).value();
    CHECK(link.sender.resolved({1, ours.to}));
    link.resume_sent = link.receiver.resume({});
    CHECK(link.receiver.open({link.resume_sent.scan, 0, 0, true}) && link.receiver.settle());
    return link;
  }

  // Returns a change by `author` to `document`, which is stored as `key`, and applies it there.
  crdt::Change edit(crdt::Document& document, const std::string& key, crdt::ReplicaId author) {
    crdt::Edit pending(document, author, {{0, ++edits}, "U1"}, {1});
    pending.write("p" + std::to_string(edits), "v");
    crdt::Change change{{{key, pending.finish()}}, {}};
    CHECK(document.apply(change.deltas.front().delta) == crdt::Applied::kApplied);
    return change;
  }

  // Stores a local change. Its row is repository.head().
  crdt::Change write(const std::string& key) {
    crdt::Document document = repository.copy_of(key).value();
    crdt::Change change = edit(document, key, self.epoch);
    CHECK(repository.apply(change));
    return change;
  }

  // Empties the link's outbox and returns its messages of one kind.
  template <class Kind>
  std::vector<Kind> sent(gossip::Link& link) {
    std::vector<Kind> found;
    for (const crdt::Bytes& frame : link.outbox.take().frames) {
      const gossip::Frame decoded = gossip::read_frame(frame, link.received_names).value();
      for (const gossip::Message& message : decoded.messages) {
        if (const Kind* kind = std::get_if<Kind>(&message)) found.push_back(*kind);
      }
    }
    return found;
  }

  // Returns and clears the log lines.
  std::vector<std::string> logged() {
    std::vector<std::string> lines;
    for (const gossip::LogLine& notice : std::exchange(output.notices, {}))
      lines.push_back(notice.text);
    return lines;
  }

  crdt::Instant now = crdt::Instant{} + std::chrono::hours(1);
  gossip::LocalNode self{{}, "self", key_of(1), crdt::ReplicaId{1}};
  node::MemoryStore store;
  crdt::Transaction& txn = store.begin();
  crdt::Repository repository;
  crdt::Rng rng{crdt::Rng::Seed{7}};
  gossip::Output output;
  gossip::Refusals refusals{output};
  gossip::LinkTable links;
  gossip::PeerTable peers;
  gossip::Topology topology{self, peers};
  std::uint64_t edits = 0;
};

}  // namespace test
