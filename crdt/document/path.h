// Path: how names of any bytes become parts of a leaf's path, and how to walk what lies below one.
//
// Shape    parts are joined by '/'. In a part '/' and '%' stand as %2F and %25, and the empty part
//          as a lone '%', so that a name can neither end its part nor begin another.
// Laws     unescape_part(escape_part(x)) == x; different names give different parts.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

#include "crdt/base/bytes.h"
#include "crdt/document/document.h"

namespace crdt {

[[nodiscard]] std::string escape_part(BytesView name);

// The same at the end of `path`.
void append_part(std::string& path, BytesView name);

// The inverse of escape_part; a part that escape_part never makes comes back as it is.
[[nodiscard]] Bytes unescape_part(std::string_view part);

// "<prefix>/<escaped name>".
[[nodiscard]] std::string child_path(std::string_view prefix, BytesView name);

// Calls `visit(path, siblings, rest)` for every path below "<prefix>/", in the order of groups,
// then paths; `rest` is what follows that slash.
template <class Visit>
void for_each_below(const Document& document, std::string_view prefix, Visit visit) {
  const std::string start = std::string(prefix) + '/';
  const auto visit_group = [&](const Document::Group& leaves) {
    for (auto leaf = leaves.begin(); leaf != leaves.end();) {
      const std::string& path = leaf->path;
      const auto next =
          std::find_if(leaf, leaves.end(), [&](const Leaf& other) { return other.path != path; });
      const std::string_view rest =
          std::string_view(path).substr(std::min(start.size(), path.size()));
      if (path.starts_with(start)) visit(path, Document::Siblings(leaf, next), rest);
      leaf = next;
    }
  };
  const std::string_view name = group_of(start);
  if (name.size() == start.size()) {
    for (const auto* group : document.groups_starting_with(start)) visit_group(group->second);
  } else if (const auto* group = document.find_group(name)) {
    visit_group(group->second);
  }
}

}  // namespace crdt
