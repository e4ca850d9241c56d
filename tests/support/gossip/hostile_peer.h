// LonePeer is one gossip::Peer with a store, whose links end in the test. HostilePeer is the remote
// end of one such link: a real SecureChannel through which the test can send anything.
//
// Every LonePeer event is one batch and one commit. Nothing happens spontaneously: the test passes
// input in, and output waits until HostilePeer::receive() reads it.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "crdt/repository/repository.h"
#include "gossip/crypto/secure_channel.h"
#include "gossip/peer/peer.h"
#include "gossip/protocol/message.h"
#include "node/engine/memory_store.h"

namespace test {

class LonePeer {
 public:
  static constexpr crdt::ReplicaId kEpoch{77};

  // Uses the settings in `config`, but replaces its cluster name, identity and peers.
  explicit LonePeer(std::vector<gossip::PeerConfig> peers, gossip::Config config = {});
  LonePeer(gossip::Config config, const std::string& name, crdt::ReplicaId epoch);

  void begin_epoch(crdt::ReplicaId epoch);  // Rebuilds the peer without links, as the driver does.

  gossip::LinkId accept();
  gossip::LinkId dialled(const std::string& address);
  void bytes(gossip::LinkId link, crdt::BytesView bytes);
  void ended(gossip::LinkId link);
  void pass(crdt::Instant::duration time);  // Advances the clock and wakes the peer.
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const { return peer_->wake_at(); }
  void batch(const std::function<void(gossip::Peer&, crdt::Repository&)>& body);

  // Writes `value` as a local change and pushes it.
  void write(const std::string& key, const std::string& path, const std::string& value);

  [[nodiscard]] crdt::Bytes take_sent(gossip::LinkId link) {
    return std::exchange(sent_[link], {});
  }
  [[nodiscard]] bool closed(gossip::LinkId link) const { return closed_.contains(link); }
  [[nodiscard]] std::vector<std::string> take_dials() { return std::exchange(dials_, {}); }
  [[nodiscard]] const std::vector<std::string>& notices() const { return notices_; }

  // Returns the stored documents, records and log, without the rows for cursors and epochs.
  [[nodiscard]] std::map<crdt::Bytes, crdt::Bytes> data() const;
  [[nodiscard]] const gossip::Peer& peer() const { return *peer_; }
  [[nodiscard]] gossip::PeerStatus status();
  [[nodiscard]] gossip::PublicKey key() const { return public_key_of(config_.identity); }
  [[nodiscard]] crdt::Instant now() const { return now_; }

 private:
  gossip::Config config_;
  std::string name_;
  node::MemoryStore store_;
  std::optional<crdt::Repository> repository_;
  std::optional<gossip::Peer> peer_;
  crdt::Instant now_{std::chrono::seconds(1'000)};
  std::uint64_t next_link_ = 1;
  std::map<gossip::LinkId, crdt::Bytes> sent_;
  std::set<gossip::LinkId> closed_;
  std::vector<std::string> dials_;
  std::vector<std::string> notices_;
};

// The private key of test peer `number`, and the configuration entry that admits it.
[[nodiscard]] gossip::PrivateKey hostile_key(std::uint8_t number);
[[nodiscard]] gossip::PeerConfig hostile_config(std::uint8_t number, const std::string& name);

class HostilePeer {
 public:
  static constexpr crdt::ReplicaId kEpoch{666};

  explicit HostilePeer(LonePeer& victim, std::uint8_t key_number = 1, std::string cluster = "test");

  // Connects and runs the handshake as far as the victim allows.
  void shake_hands();
  // Calls shake_hands(), then sends a valid Hello.
  void begin(crdt::ReplicaId epoch = kEpoch);

  void send(const gossip::Message& message) { send_all({message}); }
  void send_all(const std::vector<gossip::Message>& messages);  // Sends one frame.
  void send_frame(crdt::BytesView frame);
  void send_bytes(crdt::BytesView bytes) { victim_.bytes(link_, bytes); }

  // Returns the messages that the victim has sent since the last call.
  [[nodiscard]] std::vector<gossip::Message> receive();
  // Calls receive() and returns the first message of this kind. Discards the others.
  template <class Kind>
  [[nodiscard]] std::optional<Kind> receive_first() {
    for (const gossip::Message& message : receive()) {
      if (const auto* kind = std::get_if<Kind>(&message)) return *kind;
    }
    return std::nullopt;
  }

  [[nodiscard]] bool dropped() const { return victim_.closed(link_); }
  [[nodiscard]] bool established() const { return channel_.established(); }
  [[nodiscard]] gossip::LinkId link() const { return link_; }
  [[nodiscard]] gossip::SecureChannel& channel() { return channel_; }

 private:
  LonePeer& victim_;
  crdt::Rng rng_;
  gossip::SecureChannel channel_;
  crdt::ReceivedNames names_;  // Names that the victim has defined.
  gossip::LinkId link_;
};

// Returns a change that contains write number `counter` of `epoch` to document `key`.
[[nodiscard]] crdt::Change forged_change(crdt::ReplicaId epoch, std::uint64_t counter,
                                         const std::string& key = "k");

}  // namespace test
