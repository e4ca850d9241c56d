#include "node/engine/memory_store.h"

#include <algorithm>
#include <cstddef>
#include <limits>

#include "crdt/base/check.h"
#include "node/core/store_key.h"

namespace node {

crdt::Transaction& MemoryStore::begin() {
  CHECK(!open_);
  open_ = true;
  return *this;
}

boost::system::result<void, CommitError> MemoryStore::commit() {
  CHECK(open_);
  const bool wrote = transaction_wrote();
  std::optional<CommitFailure> failure = std::exchange(fail_next_, std::nullopt);
  if (!failure && fail_reads_) failure = CommitFailure::kIo;
  if (!failure && wrote) {
    if (auto refused = why_unwritable()) {
      abort();
      return *std::move(refused);
    }
  }
  if (failure) {
    abort();
    return CommitError(*failure, *failure == CommitFailure::kDiskFull ? "no space left (injected)"
                                                                      : "I/O error (injected)");
  }
  open_ = false;
  if (lose_syncs_) {
    unsynced_.push_back(std::exchange(open_undo_, {}));
  } else {
    sync();
  }
  open_undo_.clear();
  if (wrote) ++commits_;
  return {};
}

std::optional<CommitError> MemoryStore::why_unwritable() const {
  if (!disk_full_) return std::nullopt;
  return CommitError(CommitFailure::kDiskFull, "no space left (injected)");
}

void MemoryStore::abort() {
  CHECK(open_);
  open_ = false;
  roll_back(open_undo_);
}

void MemoryStore::crash(std::uint64_t kept_percent) {
  if (open_) abort();
  const std::size_t kept = unsynced_.size() * kept_percent / 100;
  for (; unsynced_.size() > kept; unsynced_.pop_back()) roll_back(unsynced_.back());
  sync();
}

void MemoryStore::flip_bit(crdt::BytesView key, std::uint64_t bit) {
  const auto row = map_.find(key);
  CHECK(!open_ && row != map_.end());
  char& byte = row->second.at(bit / 8);
  byte = static_cast<char>(byte ^ 1 << bit % 8);
}

void MemoryStore::replace(Contents contents) {
  CHECK(!open_);
  map_ = std::move(contents);
  sync();
  bytes_ = 0;
  for (const auto& [key, value] : map_) bytes_ += key.size() + value.size();
}

StoreSize MemoryStore::size() const {
  return {bytes_, disk_full_ ? 0 : std::numeric_limits<std::uint64_t>::max()};
}

void MemoryStore::roll_back(Undo& undo) {
  for (auto entry = undo.rbegin(); entry != undo.rend(); ++entry) {
    auto& [key, old] = *entry;
    const auto found = map_.find(key);
    if (found != map_.end()) {
      bytes_ -= key.size() + found->second.size();
      if (!old) map_.erase(found);
    }
    if (old) {
      bytes_ += key.size() + old->size();
      map_.insert_or_assign(key, std::move(*old));
    }
  }
  undo.clear();
}

std::optional<crdt::BytesView> MemoryStore::get(crdt::BytesView key) {
  CHECK(open_);
  if (fail_reads_) return std::nullopt;
  check_store_key(key);
  const auto found = map_.find(key);
  if (found == map_.end()) return std::nullopt;
  return crdt::BytesView(found->second);
}

void MemoryStore::put(crdt::BytesView key, crdt::BytesView value) {
  CHECK(open_);
  check_store_key(key);
  const auto found = map_.lower_bound(key);
  // Copied first, because `value` may point into the value that it replaces.
  crdt::Bytes fresh(value);
  bytes_ += fresh.size();
  if (found == map_.end() || found->first != key) {
    bytes_ += key.size();
    open_undo_.emplace_back(key, std::nullopt);
    map_.emplace_hint(found, open_undo_.back().first, std::move(fresh));
    return;
  }
  bytes_ -= found->second.size();
  open_undo_.emplace_back(key, std::exchange(found->second, std::move(fresh)));
}

void MemoryStore::erase(crdt::BytesView key) {
  CHECK(open_);
  check_store_key(key);
  const auto found = map_.find(key);
  if (found == map_.end()) return;
  bytes_ -= found->first.size() + found->second.size();
  open_undo_.emplace_back(found->first, std::move(found->second));
  map_.erase(found);
}

void MemoryStore::scan(crdt::BytesView from, crdt::BytesView to,
                       const std::function<bool(crdt::BytesView, crdt::BytesView)>& visit) {
  CHECK(open_);
  if (fail_reads_) return;
  const auto end = to.empty() ? map_.end() : map_.lower_bound(std::max(from, to));
  for (auto at = map_.lower_bound(from); at != end; ++at) {
    if (!visit(at->first, at->second)) return;
  }
}

std::optional<crdt::Bytes> MemoryStore::last_key(crdt::BytesView from, crdt::BytesView to) {
  CHECK(open_);
  if (fail_reads_) return std::nullopt;
  auto at = to.empty() ? map_.end() : map_.lower_bound(to);
  if (at == map_.begin()) return std::nullopt;
  --at;
  if (at->first < from) return std::nullopt;
  return at->first;
}

}  // namespace node
