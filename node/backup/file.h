// The backup file format: the rows of one store, with one checksum over the whole file.
//
// The file starts with kBackupMagic. Frames follow, each with a kind byte, an 8-byte big-endian
// length and a payload:
//
// 1. One 'h' frame has the BackupHeader as JSON.
// 2. Each 'b' frame has about kBlockBytes of rows in key order. Keys are prefix-compressed within
//    the block.
// 3. One 'e' frame has the row count and the BLAKE2b-256 hash of all earlier bytes. It ends the
//    file.
//
// A reader holds one frame at a time, and refuses oversized ones.
#pragma once

#include <sodium.h>

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "crdt/base/byte_io.h"
#include "crdt/base/result.h"
#include "crdt/repository/log_row.h"
#include "node/backup/output.h"
#include "node/os/named_file.h"

namespace node {

inline constexpr std::string_view kBackupMagic = "muster backup 1\n";

struct BackupHeader {
  std::string cluster;
  std::string node;
  std::string store_format;
  std::string made_at;     // UTC, as 2026-01-31T12:00:00Z.
  std::uint64_t head = 0;  // The end of the replication log.
  crdt::StoreDigest digest;
};

class BackupWriter {
 public:
  static constexpr std::size_t kBlockBytes = 256 << 10;

  // `output` must outlive the writer.
  explicit BackupWriter(BackupOutput& output) : output_(output) {}

  [[nodiscard]] crdt::Result<void> begin(const BackupHeader& header);
  // REQUIRES ascending keys.
  [[nodiscard]] crdt::Result<void> add(crdt::BytesView key, crdt::BytesView value);
  [[nodiscard]] crdt::Result<void> finish();

  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }  // Written so far.
  [[nodiscard]] std::uint64_t rows() const { return rows_; }

 private:
  [[nodiscard]] crdt::Result<void> frame(char kind, crdt::BytesView payload);
  [[nodiscard]] crdt::Result<void> flush_block();
  [[nodiscard]] crdt::Result<void> write(crdt::BytesView bytes);

  BackupOutput& output_;
  std::uint64_t bytes_ = 0;
  crypto_generichash_state hash_{};
  crdt::ByteWriter block_;
  crdt::Bytes last_key_;  // The last key of the open block.
  std::uint64_t rows_ = 0;
};

struct BackupSummary {
  BackupHeader header;
  std::uint64_t rows = 0;
  std::uint64_t bytes = 0;
  crdt::Bytes checksum;
};

// Reads the whole file and calls `visit` for each row in order. Stops if `visit` fails. The
// checksum is at the end, so the rows can be trusted only after this has succeeded.
using VisitRow = std::function<crdt::Result<void>(crdt::BytesView key, crdt::BytesView value)>;
[[nodiscard]] crdt::Result<BackupSummary> read_backup(const NamedFile& file, const VisitRow& visit);

}  // namespace node
