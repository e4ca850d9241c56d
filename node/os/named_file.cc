#include "node/os/named_file.h"

#include <array>
#include <cerrno>
#include <cstring>
#include <utility>

#include "node/os/rights.h"
#include "node/os/text_file.h"

namespace node {
namespace {

constexpr std::size_t kLineBytesMax = 4096;  // The rest of a longer one is left out: it is no key.

}  // namespace

std::istream& NamedFile::from_start() const {
  in->clear();
  if (in->tellg() > 0) in->seekg(0);  // A pipe has no place to go back to.
  return *in;
}

crdt::Result<NamedFile> open_to_read(const std::string& path) {
  const RightsAt rights(path);
  NamedFile file{path, std::make_unique<std::ifstream>(path, std::ios::binary)};
  if (!*file.in) return crdt::Error("cannot read " + path + ": " + std::strerror(errno));
  return file;
}

crdt::Result<std::string> read_first_line(const std::string& path) {
  const auto file = open_to_read(path);
  if (!file) return file.error();
  std::array<char, kLineBytesMax> line{};
  file->in->getline(line.data(), line.size());
  return {boost::system::in_place_value, without_end_space(line.data())};
}

}  // namespace node
