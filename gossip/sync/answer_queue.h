// Queues the items that one peer has requested and has not been sent yet.
//
// Answers are built one message at a time, in request order and documents first. The queue thus
// holds at most kWantedBytesMax of requests and one encoded fragment. Missed changes
// (gossip/sync/missed.h), which are sent without a request, go before all other answers.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>

#include "crdt/base/result.h"
#include "crdt/repository/read_view.h"
#include "gossip/protocol/message.h"

namespace gossip {

class AnswerQueue {
 public:
  // Allows kListMax documents and as many records, which is the most that an Offer can name, at
  // about 200 bytes per key and version vector. Most need a tenth of that, and most offers name a
  // few dozen items.
  static constexpr std::size_t kWantedBytesMax = 8 << 20;

  // Record bytes per answer. Reading them delays requests by 0.5 ms. One record always fits.
  static constexpr std::size_t kRecordsBytesMax = 32 << 10;

  // Returns false if the peer has requested more than an offer can cause.
  [[nodiscard]] bool add(const Want& want);

  // Like add(), for missed changes. On failure the queue stays empty. REQUIRES empty().
  [[nodiscard]] bool add_missed(const Want& missed);
  // Whether missed changes are still queued.
  [[nodiscard]] bool sending_missed() const { return missed_documents_ + missed_records_ > 0; }

  // Discards everything. Call it when the peer starts a new scan.
  void clear() { *this = {}; }

  [[nodiscard]] bool empty() const {
    return fragment_.empty() && documents_.empty() && records_.empty() && lacking_.records.empty();
  }

  // Returns the next FragmentPart, Records or Lacking message. REQUIRES !empty().
  [[nodiscard]] Message next(crdt::ReadView& repository);

 private:
  FragmentPart next_part();
  [[nodiscard]] bool begin(crdt::ReadView& repository, const DocumentVersion& wanted);
  Records next_records(crdt::ReadView& repository);

  std::deque<DocumentVersion> documents_;
  std::deque<crdt::Bytes> records_;
  Lacking lacking_;  // The requested records that were found to be absent so far.
  std::size_t wanted_bytes_ = 0;
  std::size_t missed_documents_ = 0;  // Unsent missed documents, including the one in progress.
  std::size_t missed_records_ = 0;    // Unsent missed records.
  bool stored_ = false;               // The peer accepts whole documents in their stored form.

  std::string key_;         // The key of the fragment in progress.
  crdt::Bytes fragment_;    // The fragment in progress. Empty if there is none.
  std::uint32_t part_ = 0;  // The index of the next part of `fragment_`.
  bool as_stored_ = false;  // `fragment_` is a document in its stored form.
};

}  // namespace gossip
