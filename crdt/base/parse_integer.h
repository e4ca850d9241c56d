// Strict parsing of integers.
#pragma once

#include <charconv>
#include <concepts>
#include <optional>
#include <string_view>
#include <system_error>

namespace crdt {

// Returns nothing if `text` is empty, has any other character (even a space or '+'), or is out of
// range for Number.
template <std::integral Number>
[[nodiscard]] std::optional<Number> parse_integer(std::string_view text, int base = 10) {
  Number number{};
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, number, base);
  return error == std::errc() && stop == end ? std::optional(number) : std::nullopt;
}

}  // namespace crdt
