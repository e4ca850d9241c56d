// One connection to a peer: its channel, what the peer has announced, and both log positions.
//
// Components keep their own per-link state by LinkId. None of it outlives the connection, because
// cursors and documents are in the store.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "crdt/base/instant.h"
#include "crdt/codec/compact_names.h"
#include "gossip/crypto/secure_channel.h"
#include "gossip/link/link_timers.h"
#include "gossip/link/outbox.h"
#include "gossip/protocol/config.h"
#include "gossip/protocol/link_id.h"
#include "gossip/protocol/message.h"
#include "gossip/protocol/output.h"
#include "gossip/sync/log_receiver.h"
#include "gossip/sync/log_sender.h"

namespace gossip {

struct Link {
  Link(LinkId link, SecureChannel secure, crdt::Instant now, const Config& config)
      : id(link),
        channel(std::move(secure)),
        opened(now),
        timers(now, config.ping_after),
        sender(config.offer_rows_max) {}

  // The remote peer's key. REQUIRES that the handshake has proven it.
  [[nodiscard]] const PublicKey& key() const { return *channel.remote_static(); }
  // The same key in the form that the store uses.
  [[nodiscard]] crdt::Bytes store_key() const { return crdt::Bytes(view_of(key().bytes)); }
  // Returns the "host:port" at which this node reached the peer, or "" for an accepted link.
  [[nodiscard]] std::string dialed_address() const;

  // Queues a message until flush(). Returns its encoded size.
  std::size_t send(const Message& message) { return outbox.add(message); }
  // Queues `want` in as many messages as its size requires. An empty request sends nothing.
  void request(Want want);
  void ping();
  // Encrypts the queued messages and appends them to `output`.
  void flush(crdt::Instant now, Output& output);

  LinkId id;
  SecureChannel channel;
  crdt::Instant opened;
  std::string address;      // The dialled address. Empty for an accepted link.
  std::string from;         // The remote end of an accepted link or a seed dial.
  crdt::Bytes first_bytes;  // Buffered until they show whether this is a join request.
  bool classified = false;  // The connection is known not to be a join request.
  std::string name;         // The peer's name. Empty until the handshake is complete.

  Outbox outbox;
  LinkTimers timers;
  crdt::ReceivedNames received_names;  // The dictionary for decoding the peer's pushes.
  std::uint64_t pings_sent = 0;

  std::optional<Hello> hello;             // The link is established once this has arrived.
  std::uint64_t their_head = 0;           // The highest known row of the peer's log.
  std::set<crdt::ReplicaId> their_links;  // The epochs that the peer is linked with.
  bool catching_up = false;               // The peer reports that its store is catching up.

  LogSender sender;
  LogReceiver receiver;
  Resume resume_sent;
  std::uint64_t head_at_resume = 0;  // The head of the local log when `resume_sent` was sent.
  std::optional<Resume> resume_received;
};

// All open links. The order of ids determines the order of output.
using LinkTable = std::map<LinkId, Link>;

}  // namespace gossip
