#include "node/picture/address.h"

#include <arpa/inet.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <span>

namespace node {
namespace {

using AddressBytes = std::span<const std::uint8_t>;

struct AddressBlock {
  std::array<std::uint8_t, 16> prefix;
  std::size_t bits;

  [[nodiscard]] bool contains(AddressBytes address) const {
    for (std::size_t bit = 0; bit < bits; ++bit) {
      if (((address[bit / 8] ^ prefix[bit / 8]) & (0x80 >> bit % 8)) != 0) return false;
    }
    return true;
  }
};

constexpr AddressBlock kPrivateIpv4[] = {
    {{0}, 8},                  // This network.
    {{10}, 8},                 // Private.
    {{100, 64}, 10},           // Carrier-grade NAT.
    {{168, 63, 129, 16}, 32},  // Azure's host services.
    {{169, 254}, 16},          // Link-local, including cloud metadata services.
    {{172, 16}, 12},           // Private.
    {{192, 0, 0}, 24},         // Protocol assignments.
    {{192, 0, 2}, 24},         // Documentation.
    {{192, 88, 99}, 24},       // 6to4 relays.
    {{192, 168}, 16},          // Private.
    {{198, 18}, 15},           // Benchmarking.
    {{198, 51, 100}, 24},      // Documentation.
    {{203, 0, 113}, 24},       // Documentation.
    {{224}, 3},                // Multicast, reserved and broadcast.
};

constexpr AddressBlock kLoopbackIpv6{{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1}, 128};
constexpr AddressBlock kMappedIpv4{{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff}, 96};
constexpr AddressBlock kNat64{{0, 0x64, 0xff, 0x9b}, 96};
constexpr AddressBlock kGlobalUnicast{{0x20}, 3};
constexpr AddressBlock kReservedGlobalUnicast[] = {
    {{0x20, 0x01}, 23},              // Protocol assignments, including Teredo tunnels.
    {{0x20, 0x01, 0x0d, 0xb8}, 32},  // Documentation.
    {{0x20, 0x02}, 16},              // 6to4 tunnels.
    {{0x3f, 0xff}, 20},              // Documentation.
};

AddressScope public_unless_in(std::span<const AddressBlock> blocks, AddressBytes address) {
  const auto matches = [&](const AddressBlock& block) { return block.contains(address); };
  return std::ranges::any_of(blocks, matches) ? AddressScope::kPrivate : AddressScope::kPublic;
}

AddressScope ipv4_scope(AddressBytes address) {
  return address[0] == 127 ? AddressScope::kLoopback : public_unless_in(kPrivateIpv4, address);
}

AddressScope ipv6_scope(AddressBytes address) {
  if (kLoopbackIpv6.contains(address)) return AddressScope::kLoopback;
  const AddressScope embedded = ipv4_scope(address.last(4));
  if (kMappedIpv4.contains(address)) return embedded;
  if (kNat64.contains(address) && embedded == AddressScope::kPublic) return embedded;
  if (!kGlobalUnicast.contains(address)) return AddressScope::kPrivate;
  return public_unless_in(kReservedGlobalUnicast, address);
}

}  // namespace

AddressScope address_scope(const std::string& host) {
  std::array<std::uint8_t, 16> bytes{};
  if (::inet_pton(AF_INET, host.c_str(), bytes.data()) == 1) return ipv4_scope(bytes);
  if (::inet_pton(AF_INET6, host.c_str(), bytes.data()) == 1) return ipv6_scope(bytes);
  return host == "localhost" ? AddressScope::kLoopback : AddressScope::kUnknown;
}

}  // namespace node
