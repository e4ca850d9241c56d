// parse_integer: a text that is a number and nothing else.
#pragma once

#include <charconv>
#include <concepts>
#include <optional>
#include <string_view>
#include <system_error>

namespace crdt {

// Nothing where `text` is empty, holds anything else, even a space or '+', or does not fit Number.
template <std::integral Number>
[[nodiscard]] std::optional<Number> parse_integer(std::string_view text, int base = 10) {
  Number number{};
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, number, base);
  return error == std::errc() && stop == end ? std::optional(number) : std::nullopt;
}

}  // namespace crdt
