// Passes a std::string_view to RE2. On Debian 13, RE2 takes Abseil's own view, to which that of the
// standard library does not convert.
#pragma once

#include <re2/re2.h>

#include <string_view>

namespace slack {

[[nodiscard]] inline re2::StringPiece re2_view(std::string_view text) {
  return {text.data(), text.size()};
}

}  // namespace slack
