#include "node/os/named_file.h"

#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <iostream>
#include <nlohmann/json.hpp>
#include <utility>

#include "node/os/privileges.h"
#include "node/os/secret_text.h"
#include "node/os/text_file.h"
#include "slack/base/json/json_file.h"

namespace node {
namespace {

constexpr std::size_t kLineBytesMax = 4096;  // No secret is longer. The rest is ignored.
constexpr const char* kStandardInput = "standard input";

std::string temporary_dir() {
  const char* chosen = std::getenv("TMPDIR");
  return chosen != nullptr && *chosen != 0 ? chosen : "/var/tmp";
}

crdt::Result<NamedFile> open_in_place(const std::string& path) {
  const ScopedOwnerPrivileges privileges(path);
  NamedFile file{path, std::make_unique<std::ifstream>(path, std::ios::binary)};
  if (!*file.in) return crdt::Error("cannot read " + path + ": " + std::strerror(errno));
  return file;
}

crdt::Result<NamedFile> copy_to_temporary_file(std::istream& source, const std::string& name) {
  auto file = create_temporary_file();
  if (!file) return file.error();
  std::fstream& out = **file;
  std::array<char, 64 << 10> block{};
  while (source && out) {
    source.read(block.data(), block.size());
    out.write(block.data(), source.gcount());
  }
  if (source.bad()) return crdt::Error("cannot read " + name);
  if (!out.flush() || !out.seekg(0)) return temporary_file_error(errno);
  return NamedFile{name, std::move(*file)};
}

crdt::Result<std::string> read_secret_line(std::istream& in, const std::string& name,
                                           std::size_t bytes_max) {
  std::string line(bytes_max, '\0');
  while (true) {
    in.getline(line.data(), static_cast<std::streamsize>(line.size()));
    const bool has_newline = in.good();
    const auto size = static_cast<std::size_t>(in.gcount()) - (has_newline ? 1 : 0);
    auto secret = clean_secret({line.data(), size});
    if (!secret) return crdt::Error(name + ": " + secret.error().message);
    if (!secret->empty() || !has_newline) return secret;
  }
}

}  // namespace

std::istream& NamedFile::from_start() const {
  in->clear();
  if (in->tellg() > 0) in->seekg(0);  // A device may not support seeking.
  return *in;
}

crdt::Result<NamedFile> open_to_read(const std::string& path) {
  if (path == "-") return copy_to_temporary_file(std::cin, kStandardInput);
  auto file = open_in_place(path);
  std::error_code unknown;
  if (!file || !std::filesystem::is_fifo(path, unknown)) return file;
  return copy_to_temporary_file(*file->in, path);
}

crdt::Result<std::string> read_first_line(const std::string& path) {
  return read_first_line(path, kLineBytesMax);
}

crdt::Result<std::string> read_first_line(const std::string& path, std::size_t bytes_max) {
  if (path == "-") return read_secret_line(std::cin, kStandardInput, bytes_max);
  const auto file = open_in_place(path);
  if (!file) return file.error();
  return read_secret_line(*file->in, path, bytes_max);
}

crdt::Result<std::string> read_text_input(const std::string& path, std::size_t mebibytes_max) {
  const auto file =
      path == "-" ? NamedFile{kStandardInput, std::make_unique<std::istream>(std::cin.rdbuf())}
                  : open_in_place(path);
  if (!file) return file.error();
  std::string text;
  std::array<char, 65'536> block{};
  while (*file->in && text.size() <= mebibytes_max << 20) {
    file->in->read(block.data(), block.size());
    text.append(block.data(), static_cast<std::size_t>(file->in->gcount()));
  }
  if (file->in->bad())
    return crdt::Error("cannot read " + file->name + ": " + std::strerror(errno));
  if (text.size() > mebibytes_max << 20)
    return crdt::Error(file->name + " is larger than " + std::to_string(mebibytes_max) + " MiB");
  return text;
}

crdt::Result<std::unique_ptr<std::fstream>> create_temporary_file() {
  std::string path = temporary_dir() + "/muster-XXXXXX";
  const int descriptor = ::mkstemp(path.data());
  if (descriptor < 0) return temporary_file_error(errno);
  auto file = std::make_unique<std::fstream>(path, std::ios::in | std::ios::out | std::ios::binary);
  const int open_error = errno;
  ::unlink(path.c_str());
  ::close(descriptor);
  if (!*file) return temporary_file_error(open_error);
  return file;
}

crdt::Error temporary_file_error(int code) {
  return crdt::Error("cannot write a temporary file in " + temporary_dir() + ": " +
                     std::strerror(code) + "; set TMPDIR to another directory");
}

crdt::Result<nlohmann::json> read_edited_file(const std::string& path, std::size_t mebibytes_max) {
  const auto text = read_text_input(path, mebibytes_max);
  if (!text) return text.error();
  auto value = slack::parse_edited_file(*text);
  if (!value) return crdt::Error(path + ": " + value.error().message);
  return value;
}

}  // namespace node
