#include "crdt/document/path.h"

namespace crdt {

void append_part(std::string& path, BytesView name) {
  if (name.empty()) path += '%';
  for (const char c : name) {
    if (c == '/') {
      path += "%2F";
    } else if (c == '%') {
      path += "%25";
    } else {
      path += c;
    }
  }
}

std::string escape_part(BytesView name) {
  std::string part;
  part.reserve(name.size());
  append_part(part, name);
  return part;
}

Bytes unescape_part(std::string_view part) {
  if (part == "%") return {};
  Bytes name;
  name.reserve(part.size());
  while (!part.empty()) {
    const bool slash = part.starts_with("%2F");
    const bool percent = part.starts_with("%25");
    name += slash ? '/' : percent ? '%' : part.front();
    part.remove_prefix(slash || percent ? 3 : 1);
  }
  return name;
}

std::string child_path(std::string_view prefix, BytesView name) {
  return std::string(prefix) + '/' + escape_part(name);
}

}  // namespace crdt
