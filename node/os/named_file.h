// Input files that a command line names. The name "-" means standard input.
//
// A file is opened with the privileges of the owner of its directory, and stays readable after the
// process drops its own (node/os/privileges.h).
#pragma once

#include <fstream>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "crdt/base/result.h"

namespace node {

struct NamedFile {
  std::string name;  // For messages: the path, or "standard input".
  std::unique_ptr<std::istream> in;

  [[nodiscard]] std::istream& from_start() const;
};

// Standard input and pipes are first copied to a temporary file, so they too can be read twice.
[[nodiscard]] crdt::Result<NamedFile> open_to_read(const std::string& path);

// Returns the key, token or secret on the first line that is not blank. See clean_secret().
[[nodiscard]] crdt::Result<std::string> read_first_line(const std::string& path);
// The same for a line that may be longer than a secret.
[[nodiscard]] crdt::Result<std::string> read_first_line(const std::string& path,
                                                        std::size_t bytes_max);

[[nodiscard]] crdt::Result<std::string> read_text_input(const std::string& path,
                                                        std::size_t mebibytes_max = 1);

// Returns an empty file without a name, open for reading and writing. It is in TMPDIR, or else in
// /var/tmp, because /tmp is often held in memory.
[[nodiscard]] crdt::Result<std::unique_ptr<std::fstream>> create_temporary_file();

// Describes a failed write to such a file. `code` is an errno.
[[nodiscard]] crdt::Error temporary_file_error(int code);

// Reads JSON or YAML. See slack::parse_edited_file(). An error names the file.
[[nodiscard]] crdt::Result<nlohmann::json> read_edited_file(const std::string& path,
                                                            std::size_t mebibytes_max = 1);

}  // namespace node
