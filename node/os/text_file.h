// Reads and writes small files in one piece. Errors are messages for an operator.
#pragma once

#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "slack/base/text/typed_text.h"

namespace node {

// Configuration and keys are far smaller.
inline constexpr std::size_t kTextFileBytesMax = 1 << 20;

struct TextFile {
  std::string text;
  bool world_readable = false;
};

// Fails unless `path` is a regular file.
[[nodiscard]] crdt::Result<TextFile> read_text_file(const std::string& path);

using slack::without_padding;

// Returns false, with errno set, if not all of `bytes` could be written.
[[nodiscard]] bool write_to_descriptor(int descriptor, std::string_view bytes);

// Creates the file with mode 0600. Fails if it exists.
[[nodiscard]] crdt::Result<void> write_new_file(const std::string& path, std::string_view text);

// Like write_new_file(), but replaces the file atomically. REQUIRES one writer at a time.
[[nodiscard]] crdt::Result<void> replace_file(const std::string& path, std::string_view text);

}  // namespace node
