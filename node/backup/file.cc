#include "node/backup/file.h"

#include <algorithm>
#include <istream>
#include <nlohmann/json.hpp>

#include "crdt/base/bytes.h"
#include "crdt/base/check.h"
#include "node/core/store_key.h"

namespace node {
namespace {

constexpr char kHeader = 'h', kBlock = 'b', kEnd = 'e';
constexpr std::size_t kFrameHeadBytes = 9;
constexpr std::size_t kChecksumBytes = 32;
// A block ends after the row that filled it, and a row can be as large as a peer message.
constexpr std::size_t kFrameBytesMax = 64 << 20;

crdt::Bytes json_of(const BackupHeader& header) {
  return nlohmann::ordered_json{{"cluster", header.cluster},
                                {"node", header.node},
                                {"store_format", header.store_format},
                                {"made_at", header.made_at},
                                {"log_head", header.head},
                                {"documents", header.digest.documents},
                                {"records", header.digest.records},
                                {"state_hash", header.digest.hash}}
      .dump();
}

crdt::Result<BackupHeader> header_of(crdt::BytesView text) {
  try {
    const auto json = nlohmann::json::parse(text);
    BackupHeader header;
    header.cluster = json.at("cluster");
    header.node = json.at("node");
    header.store_format = json.at("store_format");
    header.made_at = json.at("made_at");
    header.head = json.at("log_head");
    header.digest.documents = json.at("documents");
    header.digest.records = json.at("records");
    header.digest.hash = json.at("state_hash");
    return header;
  } catch (const nlohmann::json::exception&) {
    return crdt::Error("is corrupt: its header is invalid");
  }
}

crdt::Bytes checksum_of(const crypto_generichash_state& running) {
  crypto_generichash_state state = running;
  crdt::Bytes sum(kChecksumBytes, '\0');
  crypto_generichash_final(&state, reinterpret_cast<unsigned char*>(sum.data()), sum.size());
  return sum;
}

void absorb(crypto_generichash_state& state, crdt::BytesView bytes) {
  crypto_generichash_update(&state, crdt::unsigned_data(bytes), bytes.size());
}

class Reader {
 public:
  Reader(std::istream& in, const VisitRow& visit) : in_(in), visit_(visit) {
    crypto_generichash_init(&hash_, nullptr, 0, kChecksumBytes);
  }

  crdt::Result<BackupSummary> read() {
    if (const auto first = take(kBackupMagic.size()); first != kBackupMagic) {
      if (first.starts_with("\x1F\x8B")) {
        return crdt::Error("is compressed; use zcat FILE | muster restore -");
      }
      return crdt::Error(first.starts_with('{')
                             ? "is JSON, not a backup; to load an export, use muster import"
                             : "is not a backup that this version of Muster can read");
    }
    absorb(hash_, bytes_);
    while (true) {
      const crdt::Bytes head(take(kFrameHeadBytes));
      if (head.size() != kFrameHeadBytes) return truncated();
      const std::uint64_t size = crdt::from_big_endian(crdt::BytesView(head).substr(1));
      if (size > kFrameBytesMax) return crdt::Error("is corrupt: a frame is too long");
      if (take(size).size() != size) return truncated();
      if (head.front() == kEnd) return end();
      absorb(hash_, head);
      absorb(hash_, bytes_);
      if (const auto good = frame(head.front()); !good) return good.error();
    }
  }

 private:
  static crdt::Error truncated() { return crdt::Error("is truncated"); }

  crdt::BytesView take(std::size_t size) {
    bytes_.resize(size);
    in_.read(bytes_.data(), static_cast<std::streamsize>(size));
    bytes_.resize(static_cast<std::size_t>(in_.gcount()));
    summary_.bytes += bytes_.size();
    return bytes_;
  }

  crdt::Result<void> frame(char kind) {
    if (kind == kHeader && !has_header_) {
      has_header_ = true;
      auto header = header_of(bytes_);
      if (!header) return header.error();
      summary_.header = std::move(*header);
      return {};
    }
    if (kind != kBlock || !has_header_)
      return crdt::Error("is corrupt: its frames are out of order");
    return block();
  }

  crdt::Result<void> block() {
    crdt::ByteReader in(bytes_);
    crdt::Bytes key;
    while (in.left() > 0) {
      const std::uint64_t shared = in.varint();
      const crdt::BytesView rest = in.bytes(in.varint());
      const crdt::BytesView value = in.bytes(in.varint());
      if (in.bad() || shared > key.size() || shared + rest.size() > kStoreKeyBytesMax) {
        return crdt::Error("is corrupt: a row is invalid");
      }
      key.resize(shared);
      key += rest;
      if (key.empty() || key.front() == '\0' || key <= last_) {
        return crdt::Error("is corrupt: its rows are out of order");
      }
      ++summary_.rows;
      if (const auto taken = visit_(key, value); !taken) return taken.error();
      last_ = key;
    }
    return {};
  }

  crdt::Result<BackupSummary> end() {
    crdt::ByteReader in(bytes_);
    const std::uint64_t rows = in.number();
    summary_.checksum = checksum_of(hash_);
    const bool same = in.bytes(kChecksumBytes) == summary_.checksum && in.at_end();
    if (!same || !has_header_ || rows != summary_.rows) {
      return crdt::Error("is corrupt: its checksum is wrong");
    }
    if (in_.peek() != std::ifstream::traits_type::eof()) {
      return crdt::Error("is corrupt: it has data after its end");
    }
    return std::move(summary_);
  }

  std::istream& in_;
  const VisitRow& visit_;
  crypto_generichash_state hash_{};
  crdt::Bytes bytes_;
  crdt::Bytes last_;
  BackupSummary summary_;
  bool has_header_ = false;
};

}  // namespace

crdt::Result<void> BackupWriter::write(crdt::BytesView bytes) {
  bytes_ += bytes.size();
  return output_.write(bytes);
}

crdt::Result<void> BackupWriter::begin(const BackupHeader& header) {
  crypto_generichash_init(&hash_, nullptr, 0, kChecksumBytes);
  absorb(hash_, kBackupMagic);
  if (const auto written = write(kBackupMagic); !written) return written;
  return frame(kHeader, json_of(header));
}

crdt::Result<void> BackupWriter::add(crdt::BytesView key, crdt::BytesView value) {
  const auto common = std::mismatch(key.begin(), key.end(), last_key_.begin(), last_key_.end());
  const auto shared = static_cast<std::size_t>(common.first - key.begin());
  block_.varint(shared).varint(key.size() - shared).bytes(key.substr(shared));
  block_.varint(value.size()).bytes(value);
  last_key_ = key;
  ++rows_;
  return block_.size() < kBlockBytes ? crdt::Result<void>() : flush_block();
}

crdt::Result<void> BackupWriter::flush_block() {
  last_key_.clear();
  return frame(kBlock, std::exchange(block_, {}).take());
}

crdt::Result<void> BackupWriter::frame(char kind, crdt::BytesView payload) {
  const crdt::Bytes head = crdt::Bytes(1, kind) + crdt::big_endian(payload.size());
  if (kind != kEnd) {
    absorb(hash_, head);
    absorb(hash_, payload);
  }
  if (const auto written = write(head); !written) return written;
  return write(payload);
}

crdt::Result<void> BackupWriter::finish() {
  if (block_.size() > 0) {
    if (const auto written = flush_block(); !written) return written;
  }
  const crdt::Bytes end = crdt::big_endian(rows_) + checksum_of(hash_);
  if (const auto written = frame(kEnd, end); !written) return written;
  return output_.finish();
}

crdt::Result<BackupSummary> read_backup(const NamedFile& file, const VisitRow& visit) {
  auto summary = Reader(file.from_start(), visit).read();
  if (!summary) return crdt::Error(file.name + " " + summary.error().message);
  return summary;
}

}  // namespace node
