// One client's position in a feed. Produces server-sent events in slices of bounded size.
//
// Nothing is queued for a client that falls behind: the reader returns to the store's log when it
// is asked for the next slice.
#pragma once

#include <deque>
#include <optional>
#include <string>

#include "node/feed/feed.h"
#include "node/feed/stream_id.h"

namespace node {

// A slice can exceed its limits by the messages of one key.
struct FeedSlice {
  std::size_t bytes_max = 0;
  std::size_t reads_max = 0;
  std::string bytes{};
  std::size_t reads = 0;  // Log rows and keys.

  [[nodiscard]] bool full(std::size_t more_bytes = 0) const {
    return bytes.size() + more_bytes >= bytes_max || reads >= reads_max;
  }
};

// Appends one server-sent event. An empty `id` is left out.
void append_message(std::string& out, const FeedMessage& message, std::string_view id);

class FeedReader {
 public:
  // Continues after `resume` if this store issued it for the same feed. With any other id, starts
  // over and includes deleted documents, because the client may still hold their values.
  FeedReader(Feed feed, crdt::ReadView& repository, const std::optional<StreamId>& resume);

  // Returns true if the reader has reached the end of the log. Fails if stored data is corrupt.
  [[nodiscard]] crdt::Result<bool> fill(FeedSource& source, FeedSlice& slice);

  // REQUIRES that fill() last returned true, and that no later row up to `seq` concerns the feed.
  void skip_to(std::uint64_t seq) { seq_ = seq; }

  // The id that resumes after everything that fill() has produced.
  [[nodiscard]] std::string id() const { return id_at(pending_.empty() ? seq_ : seq_ - 1); }

  [[nodiscard]] Feed::Kind kind() const { return feed_.kind; }

 private:
  [[nodiscard]] std::string id_at(std::uint64_t seq) const;
  void load_snapshot_page(crdt::ReadView& repository);
  [[nodiscard]] crdt::Result<void> load_log_row(crdt::ReadView& repository, FeedSlice& slice);
  [[nodiscard]] crdt::Result<void> read_pending(FeedSource& source, FeedSlice& slice);

  Feed feed_;
  crdt::ReplicaId epoch_;
  std::uint32_t scope_;
  bool resumed_;
  // The last log row that was loaded. During the snapshot, the end of the log when it began.
  std::uint64_t seq_ = 0;
  std::optional<std::string> snapshot_after_;  // The last key loaded. Set only during the snapshot.
  std::deque<std::string> pending_;            // Loaded keys that have not been read.
};

}  // namespace node
