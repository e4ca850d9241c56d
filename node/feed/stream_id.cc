#include "node/feed/stream_id.h"

#include <array>
#include <charconv>

#include "crdt/base/parse_integer.h"

namespace node {

std::string to_string(const StreamId& id) {
  std::string text;
  for (const std::uint64_t number :
       {id.cursor.epoch.value, id.cursor.seq, std::uint64_t{id.scope}}) {
    std::array<char, 16> digits{};
    if (!text.empty()) text += '-';
    text.append(digits.data(),
                std::to_chars(digits.data(), digits.data() + digits.size(), number, 16).ptr);
  }
  return text;
}

std::optional<StreamId> parse_stream_id(std::string_view text) {
  const std::size_t first = text.find('-');
  const std::size_t last = text.rfind('-');
  if (first == last) return std::nullopt;
  const auto epoch = crdt::parse_integer<std::uint64_t>(text.substr(0, first), 16);
  const auto seq = crdt::parse_integer<std::uint64_t>(text.substr(first + 1, last - first - 1), 16);
  const auto scope = crdt::parse_integer<std::uint32_t>(text.substr(last + 1), 16);
  if (!epoch || !seq || !scope) return std::nullopt;
  return StreamId{{{*epoch}, *seq}, *scope};
}

}  // namespace node
