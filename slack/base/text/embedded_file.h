// A file that the build compiles into the program. See node/web/embed.cmake.
#pragma once

#include <string_view>

namespace slack {

struct EmbeddedFile {
  std::string_view path;  // Relative to its folder.
  std::string_view content;
};

}  // namespace slack
