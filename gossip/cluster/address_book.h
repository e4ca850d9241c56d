// AddressBook: where members were last seen, for use when their configured addresses are stale.
//
// A peer announces only first-hand knowledge: its own address and those of the members that it is
// linked with. Announcements are never forwarded, so a stale address cannot circulate. A recorded
// address is only a candidate. The handshake decides who is there.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "gossip/crypto/noise_keys.h"
#include "gossip/protocol/message.h"

namespace gossip {

class AddressBook {
 public:
  // Per member. Peers in different networks may know a member by different addresses.
  static constexpr std::size_t kCandidatesMax = 3;

  // `own.address` may be empty, or have a wildcard host.
  explicit AddressBook(MemberAddress own) : own_(std::move(own)) {}

  // `dialed` is where this peer reached the member. It is empty for an accepted link.
  void linked(const PublicKey& member, const std::string& dialed);
  void unlinked(const PublicKey& member) { linked_.erase(member); }
  void remove(const PublicKey& member);

  // Records an entry that `sender` announced. `origin` is the remote "host:port" of the sender's
  // link, or empty. Its host replaces a wildcard host in the sender's own entry.
  void learn(const PublicKey& sender, const std::string& origin, MemberAddress entry);

  // Returns the addresses at which `member` may be, most recent first.
  [[nodiscard]] std::vector<std::string> candidates(const PublicKey& member) const;

  // Nothing is announced before this call, so a cluster without seeds sends no Addresses.
  void start_sharing() { sharing_ = true; }
  [[nodiscard]] bool sharing() const { return sharing_; }

  // Returns the message for all links, if a link or an address was added since the last one.
  [[nodiscard]] std::optional<Addresses> take_announcement();

 private:
  void add_candidate(const PublicKey& member, const std::string& address);

  MemberAddress own_;
  std::map<PublicKey, std::string> linked_;  // The address is empty until it is known.
  std::map<PublicKey, std::vector<std::string>> candidates_;
  bool sharing_ = false;
  bool changed_ = false;
};

}  // namespace gossip
