// Backup files: frames with arbitrary content, most of them with a valid checksum.
#include <sodium.h>
#include <sys/mman.h>
#include <unistd.h>

#include <sstream>

#include "node/backup/export_lines.h"
#include "node/backup/file.h"
#include "tests/support/fuzz_target.h"

namespace {

using crdt::Bytes;
using crdt::BytesView;

// Builds a file with one frame for each kind and piece in `plan`, followed by a valid end.
Bytes file_of(BytesView plan) {
  Bytes file = "muster backup 1\n";
  const std::uint64_t rows = fuzz::take_byte(plan);
  while (!plan.empty()) {
    const auto kind = static_cast<char>(fuzz::take_byte(plan));
    const BytesView piece = fuzz::take_piece(plan);
    file += Bytes(1, kind) + crdt::big_endian(piece.size());
    file += piece;
  }
  Bytes sum(32, '\0');
  crypto_generichash(reinterpret_cast<unsigned char*>(sum.data()), sum.size(),
                     reinterpret_cast<const unsigned char*>(file.data()), file.size(), nullptr, 0);
  const Bytes end = crdt::big_endian(rows) + sum;
  return file + "e" + crdt::big_endian(end.size()) + end;
}

}  // namespace

FUZZ_TARGET(backup) {
  std::istringstream text{Bytes(bytes)};  // Also parse the input as an export.
  node::ExportLines lines(text);
  for (std::string line; lines.next(line);) {
    CHECK(!line.empty() && line.find_first_of("\r\n") == std::string::npos);
  }
  const bool raw = fuzz::take_byte(bytes) % 4 == 0;
  const Bytes content = raw ? Bytes(bytes) : file_of(bytes);
  const int file = ::memfd_create("backup", MFD_CLOEXEC);
  CHECK(file >= 0);
  CHECK(::write(file, content.data(), content.size()) == static_cast<ssize_t>(content.size()));
  std::uint64_t rows = 0;
  Bytes last;
  const auto named = node::open_to_read("/proc/self/fd/" + std::to_string(file));
  const auto summary =
      node::read_backup(named.value(), [&](BytesView key, BytesView) -> crdt::Result<void> {
        CHECK(rows == 0 || last < key);  // A store requires ascending keys.
        last = key;
        ++rows;
        return {};
      });
  ::close(file);
  if (summary) CHECK(summary->rows == rows && summary->bytes == content.size());
}
