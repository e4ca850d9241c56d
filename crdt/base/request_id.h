// The identity of a Slack request. It is the same on every peer, and for every retry.
//
// It is a 128-bit BLAKE2b hash of api_app_id, the team or enterprise, and trigger_id or event_id.
// The ids of everything that the request creates derive from it.
#pragma once

#include <compare>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>

namespace crdt {

struct RequestId {
  std::uint64_t high = 0;
  std::uint64_t low = 0;

  auto operator<=>(const RequestId&) const = default;
};

// Hashes `parts`. Each is length-prefixed, so ("ab","c") and ("a","bc") differ.
[[nodiscard]] RequestId request_id_of(std::initializer_list<std::string_view> parts);

// 32 lower-case hexadecimal digits.
[[nodiscard]] std::string to_string(const RequestId& id);

}  // namespace crdt
