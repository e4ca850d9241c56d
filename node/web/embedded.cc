#include "node/web/embedded.h"

#include <algorithm>
#include <utility>

namespace node {

const EmbeddedFile* find_file(std::span<const EmbeddedFile> files, std::string_view path) {
  const auto found = std::ranges::find(files, path, &EmbeddedFile::path);
  return found == files.end() ? nullptr : &*found;
}

std::string_view media_type_of(const EmbeddedFile& file) {
  constexpr std::pair<std::string_view, std::string_view> kTypes[] = {
      {".html", "text/html; charset=utf-8"},
      {".css", "text/css; charset=utf-8"},
      {".js", "text/javascript; charset=utf-8"},
      {".svg", "image/svg+xml"},
      {".yaml", "application/yaml"}};
  for (const auto& [extension, type] : kTypes) {
    if (file.path.ends_with(extension)) return type;
  }
  return "application/octet-stream";
}

}  // namespace node
