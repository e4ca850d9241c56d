// Builds leaf paths from arbitrary names, and iterates over the paths below a prefix.
//
// A path consists of parts separated by '/'. Within a part, '/' and '%' are escaped as %2F and %25,
// and the empty name is a lone '%'. Different names therefore give different parts, and no name can
// span two parts.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

#include "crdt/base/bytes.h"
#include "crdt/document/document.h"

namespace crdt {

[[nodiscard]] std::string escape_part(BytesView name);

// Appends escape_part(name) to `path`.
void append_part(std::string& path, BytesView name);

// The inverse of escape_part(). Leaves unknown escape sequences unchanged.
[[nodiscard]] Bytes unescape_part(std::string_view part);

// Returns "<prefix>/<escaped name>".
[[nodiscard]] std::string child_path(std::string_view prefix, BytesView name);

// Calls visit(path, siblings, rest) for every path "<prefix>/<rest>", ordered by group, then path.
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
