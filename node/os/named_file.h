// NamedFile: a file to read that the command line names. It is opened with the rights of whoever
// owns its folder, and stays open when they are gone (node/os/rights.h).
//
// Shape    a pipe will do, as in <(pass show muster), where it is read once.
#pragma once

#include <fstream>
#include <memory>
#include <string>

#include "crdt/base/result.h"

namespace node {

struct NamedFile {
  std::string name;
  std::unique_ptr<std::ifstream> in;

  [[nodiscard]] std::istream& from_start() const;
};

[[nodiscard]] crdt::Result<NamedFile> open_to_read(const std::string& path);

// Its first line, without the space that editors leave: a key, a token or a secret.
[[nodiscard]] crdt::Result<std::string> read_first_line(const std::string& path);

}  // namespace node
