// TextFile: small files as a whole, with the sentence that an operator needs where one fails.
#pragma once

#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "slack/text/typed_text.h"

namespace node {

// Configuration and keys are far smaller.
inline constexpr std::size_t kTextFileBytesMax = 1 << 20;

struct TextFile {
  std::string text;
  bool world_readable = false;
};

// An Error where it is a folder, a pipe or a device.
[[nodiscard]] crdt::Result<TextFile> read_text_file(const std::string& path);

using slack::without_padding;

// Returns false, with errno set, if not all of `bytes` could be written.
[[nodiscard]] bool write_to_descriptor(int descriptor, std::string_view bytes);

// Mode 0600. Never replaces a file: an Error where one is there.
[[nodiscard]] crdt::Result<void> write_new_file(const std::string& path, std::string_view text);

// As write_new_file, and whoever reads `path` meanwhile sees the old text or the new one. REQUIRES
// one writer at a time.
[[nodiscard]] crdt::Result<void> replace_file(const std::string& path, std::string_view text);

}  // namespace node
