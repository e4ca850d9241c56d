#include "node/disk/store_reader.h"

#include <limits>

namespace node {
namespace {

// The replay position moves a few times a second at most, and reading the journal takes
// milliseconds, so even a second attempt is rare.
constexpr int kAttempts = 20;

constexpr WriteBehind::Limits kUnlimited{std::numeric_limits<std::size_t>::max(),
                                         std::numeric_limits<std::uint64_t>::max()};

}  // namespace

StoreReader::StoreReader(std::unique_ptr<LmdbSnapshot> snapshot, const std::string& dir)
    : snapshot_(std::move(snapshot)),
      journal_(dir, JournalFile::Access::kConcurrentReader),
      store_(*snapshot_, journal_, kUnlimited) {}

crdt::Result<std::unique_ptr<StoreReader>> StoreReader::open(const std::string& dir) {
  for (int attempt = 1;; ++attempt) {
    auto snapshot = LmdbSnapshot::open(dir);
    if (!snapshot) return snapshot.error();
    std::unique_ptr<StoreReader> reader(new StoreReader(std::move(*snapshot), dir));
    const auto opened = reader->store_.open();
    const auto consistent = reader->is_consistent();
    if (!consistent) return consistent.error();
    if (*consistent && opened) return reader;
    if (*consistent && reader->snapshot_->live()) {
      return crdt::Error(
          opened.error().message +
          "; the running peer repairs its journal every ten minutes, so try again later");
    }
    if (*consistent) return opened.error();
    if (attempt == kAttempts) {
      return crdt::Error("the store in " + dir + " changes faster than it can be read; try again");
    }
  }
}

crdt::Result<bool> StoreReader::is_consistent() const {
  const auto newest = snapshot_->newest(WriteBehind::kReplayPositionKey);
  if (!newest) return newest.error();
  if (!*newest) return true;  // There is no journal yet.
  const auto position = decode_position(**newest);
  if (!position) return true;  // The position is corrupt, and open() has reported that.
  return *position == store_.journal_begin();
}

crdt::Result<void> StoreReader::end() {
  if (const auto read = store_.commit(); !read) return crdt::Error(read.error().message);
  return {};
}

}  // namespace node
