#include "gossip/cluster/address_book.h"

#include "gossip/protocol/addresses_wire.h"

namespace gossip {
namespace {

// Returns "" if the host is a wildcard and `origin` is unknown.
std::string with_concrete_host(const std::string& address, const std::string& origin) {
  if (!address.starts_with("0.0.0.0:") && !address.starts_with("[::]:")) return address;
  if (origin.empty()) return {};
  return origin.substr(0, origin.rfind(':')) + address.substr(address.rfind(':'));
}

}  // namespace

void AddressBook::linked(const PublicKey& member, const std::string& dialed) {
  const bool known = fits_addresses(dialed);
  linked_[member] = known ? dialed : std::string();
  if (known) add_candidate(member, dialed);
  changed_ = true;
}

void AddressBook::remove(const PublicKey& member) {
  linked_.erase(member);
  candidates_.erase(member);
}

void AddressBook::learn(const PublicKey& sender, const std::string& origin, MemberAddress entry) {
  const bool first_hand = entry.key == sender;
  if (first_hand) entry.address = with_concrete_host(entry.address, origin);
  if (!fits_addresses(entry.address)) return;
  add_candidate(entry.key, entry.address);
  const auto link = linked_.find(sender);
  if (!first_hand || link == linked_.end() || !link->second.empty()) return;
  link->second = std::move(entry.address);
  changed_ = true;
}

std::vector<std::string> AddressBook::candidates(const PublicKey& member) const {
  const auto found = candidates_.find(member);
  return found == candidates_.end() ? std::vector<std::string>() : found->second;
}

std::optional<Addresses> AddressBook::take_announcement() {
  if (!sharing_ || !std::exchange(changed_, false)) return std::nullopt;
  Addresses announcement;
  if (fits_addresses(own_.address)) announcement.entries.push_back(own_);
  for (const auto& [member, address] : linked_) {
    if (!address.empty()) announcement.entries.push_back({member, address});
  }
  return announcement;
}

void AddressBook::add_candidate(const PublicKey& member, const std::string& address) {
  std::vector<std::string>& known = candidates_[member];
  std::erase(known, address);
  known.insert(known.begin(), address);
  if (known.size() > kCandidatesMax) known.pop_back();
}

}  // namespace gossip
