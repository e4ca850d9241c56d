#include "node/feed/feed_reader.h"

#include <utility>

#include "crdt/base/hash64.h"

namespace node {
namespace {

constexpr std::size_t kSnapshotPageKeys = 32;  // Bounds the keys that a waiting reader holds.

}  // namespace

void append_message(std::string& out, const FeedMessage& message, std::string_view id) {
  out.append("event: ").append(message.event);
  if (!id.empty()) out.append("\nid: ").append(id);
  out.append("\ndata: ").append(message.data).append("\n\n");
}

FeedReader::FeedReader(Feed feed, crdt::ReadView& repository, const std::optional<StreamId>& resume)
    : feed_(std::move(feed)),
      epoch_(repository.epoch()),
      scope_(static_cast<std::uint32_t>(crdt::hash64(feed_.prefix + '\n' + feed_.filters))),
      resumed_(resume.has_value()) {
  if (resume && resume->scope == scope_ && resume->cursor.seq != 0 &&
      repository.usable(resume->cursor) == resume->cursor.seq) {
    seq_ = resume->cursor.seq;
  } else if (feed_.kind == Feed::Kind::kDocuments) {
    seq_ = repository.head();
    snapshot_after_.emplace();
  }
}

std::string FeedReader::id_at(std::uint64_t seq) const {
  return to_string(StreamId{{epoch_, snapshot_after_ ? 0 : seq}, scope_});
}

crdt::Result<bool> FeedReader::fill(FeedSource& source, FeedSlice& slice) {
  while (!slice.full()) {
    if (!pending_.empty()) {
      if (const auto read = read_pending(source, slice); !read) return read.error();
    } else if (snapshot_after_) {
      load_snapshot_page(source.repository);
    } else if (seq_ < source.repository.head()) {
      if (const auto loaded = load_log_row(source.repository, slice); !loaded) {
        return loaded.error();
      }
    } else {
      return true;
    }
  }
  return false;
}

void FeedReader::load_snapshot_page(crdt::ReadView& repository) {
  const auto page = repository.document_keys(feed_.prefix, *snapshot_after_, kSnapshotPageKeys);
  pending_.assign(page.begin(), page.end());
  snapshot_after_ = page.empty() ? std::nullopt : std::optional(page.back());
}

// Advances to the next row that concerns the feed, or as far as the slice allows.
crdt::Result<void> FeedReader::load_log_row(crdt::ReadView& repository, FeedSlice& slice) {
  std::uint64_t reached = repository.head();
  const auto scanned = repository.scan_log(seq_, [&](std::uint64_t seq, const crdt::LogRow& row) {
    for (const std::string& key : kind() == Feed::Kind::kDocuments ? row.documents : row.records) {
      if (key.starts_with(feed_.prefix)) pending_.push_back(key);
    }
    for (const std::string& key : row.documents) {
      if (!feed_.document_prefix.empty() && key.starts_with(feed_.document_prefix))
        pending_.push_back(key);
    }
    ++slice.reads;
    if (pending_.empty() && !slice.full()) return true;
    reached = seq;
    return false;
  });
  if (!scanned) return scanned.error();
  seq_ = reached;
  return {};
}

crdt::Result<void> FeedReader::read_pending(FeedSource& source, FeedSlice& slice) {
  std::vector<FeedMessage> messages;
  for (std::size_t bytes = 0; !pending_.empty() && !slice.full(bytes); pending_.pop_front()) {
    auto read = feed_.read(source, pending_.front(), seq_);
    if (!read) return read.error();
    ++slice.reads;
    for (FeedMessage& message : *read) {
      if (snapshot_after_ && !resumed_ && message.event == kDeleteMessage) continue;
      bytes += message.data.size();
      messages.push_back(std::move(message));
    }
  }
  // A client can lose its connection within a row, so only the row's last message completes it.
  for (const FeedMessage& message : messages) {
    append_message(slice.bytes, message, &message == &messages.back() ? id() : id_at(seq_ - 1));
  }
  return {};
}

}  // namespace node
