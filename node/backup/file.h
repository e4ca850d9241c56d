// BackupFile: the rows of one store in one file, compact and sealed as a whole.
//
// Shape    "muster backup 1\n", then frames: kind, length (8 bytes big-endian), payload. One 'h'
//          (JSON: what this is), then 'b' blocks of rows in the order of their keys, each key as
//          what it does not share with the one before in its block; one 'e' with the counts and
//          BLAKE2b-256 of every byte before it. Nothing follows.
// Size     a block is about kBlockBytes; a reader holds one at a time, and refuses longer ones.
// Laws     whoever read to the end has seen every byte that was written, or an Error.
// Errors   one sentence.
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
  std::uint64_t head = 0;  // Of the replication log.
  crdt::StoreDigest digest;
};

class BackupWriter {
 public:
  static constexpr std::size_t kBlockBytes = 256 << 10;

  // `output` must outlive the writer.
  explicit BackupWriter(BackupOutput& output) : output_(output) {}

  [[nodiscard]] crdt::Result<void> begin(const BackupHeader& header);
  // REQUIRES keys that ascend.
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
  crdt::Bytes last_key_;  // In the open block.
  std::uint64_t rows_ = 0;
};

struct BackupSummary {
  BackupHeader header;
  std::uint64_t rows = 0;
  std::uint64_t bytes = 0;
  crdt::Bytes checksum;
};

// Reads all of it and calls `visit` for each row in order; an Error of `visit` ends it. Only when
// this has returned a summary is anything known to be as it was written.
using VisitRow = std::function<crdt::Result<void>(crdt::BytesView key, crdt::BytesView value)>;
[[nodiscard]] crdt::Result<BackupSummary> read_backup(const NamedFile& file, const VisitRow& visit);

}  // namespace node
