// Web files that the build compiles into the program. See node/web/embed.cmake.
#pragma once

#include <span>
#include <string_view>
#include "slack/base/text/embedded_file.h"

namespace node {

using slack::EmbeddedFile;

// The files of node/console.
[[nodiscard]] std::span<const EmbeddedFile> console_files();

// Returns nullptr if there is no such file.
[[nodiscard]] const EmbeddedFile* find_file(std::span<const EmbeddedFile> files,
                                            std::string_view path);
// Returns a static string.
[[nodiscard]] std::string_view media_type_of(const EmbeddedFile& file);

}  // namespace node
