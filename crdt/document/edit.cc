#include "crdt/document/edit.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/injected_bugs.h"

namespace crdt {
namespace {

// Saturates, because a peer can send the maximum timestamp. A write still replaces such a leaf,
// since it kills the leaf's dot.
LwwTimestamp next_after(LwwTimestamp timestamp) {
  if (timestamp.micros == std::numeric_limits<std::int64_t>::max()) return timestamp;
  return LwwTimestamp{timestamp.micros + 1};
}

}  // namespace

Edit::Edit(DocumentHandle document, ReplicaId self, Origin origin, LwwTimestamp time,
           VersionVector previous)
    : Edit(*document, self, std::move(origin), time, std::move(previous)) {
  handle_ = std::move(document);
}

Edit::Edit(const Document& document, ReplicaId self, Origin origin, LwwTimestamp time,
           VersionVector previous)
    : document_(document),
      self_(self),
      origin_(std::move(origin)),
      time_(time),
      previous_(std::move(previous)) {
  CHECK(self.value != 0);
  CHECK(origin_.author.size() <= kAuthorBytesMax);
  CHECK(document_.version().covers(previous_));
}

Dot Edit::next_dot(std::string_view path) {
  CHECK(!path.empty() && path.size() <= kPathBytesMax);
  for (const Leaf& leaf : document_.at(path)) {
    if (injected(Bug::kOnlyWinnerKilled) && &leaf != document_.winner(path)) continue;
    killed_.push_back(leaf.dot);
  }
  if (const auto request = marker_request(path)) {
    for (const IdempotencyMarker& marker : document_.markers().of(*request))
      killed_.push_back(marker.dot);
  }
  return Dot{self_, document_.version().of(self_) + ++dots_used_};
}

void Edit::write(std::string_view path, Bytes value) {
  LwwTimestamp timestamp = time_;
  for (const Leaf& leaf : document_.at(path))
    timestamp = std::max(timestamp, next_after(leaf.timestamp));
  write_with_timestamp(path, std::move(value), timestamp, origin_);
}

void Edit::write_with_timestamp(std::string_view path, Bytes value, LwwTimestamp timestamp,
                                Origin origin) {
  CHECK(value.size() <= kValueBytesMax && origin.author.size() <= kAuthorBytesMax);
  const Dot dot = next_dot(path);
  std::string name(path);
  Leaf leaf{name, dot, timestamp, std::move(origin), std::move(value)};
  written_.insert_or_assign(std::move(name), std::move(leaf));
}

void Edit::remove(std::string_view path) {
  next_dot(path);
  if (const auto found = written_.find(path); found != written_.end()) written_.erase(found);
}

void Edit::remove(const IdempotencyMarker& marker) {
  killed_.push_back(marker.dot);
  ++dots_used_;
}

const Leaf* Edit::written(std::string_view path) const {
  const auto found = written_.find(path);
  return found == written_.end() ? nullptr : &found->second;
}

Delta Edit::finish() {
  if (empty()) return Delta{};
  Delta delta;
  const VersionVector& version = document_.version();
  const std::uint64_t before = version.of(self_);
  delta.after = previous_.empty() ? version : version.ahead_of(previous_);
  if (!injected(Bug::kOwnPastLeftOut)) delta.after.advance(self_, before);
  delta.advance.advance(self_, before + dots_used_);
  delta.written.reserve(written_.size());
  for (auto& [path, leaf] : written_) delta.written.push_back(std::move(leaf));
  std::sort(delta.written.begin(), delta.written.end(),
            [](const Leaf& a, const Leaf& b) { return a.dot < b.dot; });
  delta.killed = std::move(killed_);
  std::sort(delta.killed.begin(), delta.killed.end());
  delta.killed.erase(std::unique(delta.killed.begin(), delta.killed.end()), delta.killed.end());
  return delta;
}

}  // namespace crdt
