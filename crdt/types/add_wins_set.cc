#include "crdt/types/add_wins_set.h"

namespace crdt {

std::vector<Bytes> AddWinsSet::elements(const Document& document) const {
  std::vector<Bytes> found;
  for_each_below(document, prefix_, [&](const auto&, const auto&, std::string_view rest) {
    // Slashes in elements are escaped, so a path with another slash is not an element.
    if (!rest.contains('/')) found.push_back(unescape_part(rest));
  });
  return found;
}

}  // namespace crdt
