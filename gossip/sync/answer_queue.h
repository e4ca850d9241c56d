// AnswerQueue: what one peer wants of this store and has not been sent yet.
//
// Shape    answers are made one message at a time, in the order wanted, documents first, so that
//          however much is wanted, little of it is in memory at once.
//          What the peer has missed for certain (gossip/sync/missed.h) goes first: nobody has
//          asked.
// Size     kWantedBytesMax of wants, one encoded fragment.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>

#include "crdt/base/result.h"
#include "crdt/repository/repository.h"
#include "gossip/protocol/message.h"

namespace gossip {

class AnswerQueue {
 public:
  // An Offer may name kListMax documents and records: keys and contexts of some 200 bytes each,
  // where most are of a tenth and most offers name a few dozen.
  static constexpr std::size_t kWantedBytesMax = 8 << 20;

  // Records of one answer: read in half a millisecond, for which requests wait. One always fits.
  static constexpr std::size_t kRecordsBytesMax = 32 << 10;

  // False where that is more than an offer can cause.
  [[nodiscard]] bool add(const Want& want);

  // The same of what nobody has asked for; false leaves nothing of it. REQUIRES an empty queue.
  [[nodiscard]] bool add_missed(const Want& missed);
  // Some of that is still to be sent.
  [[nodiscard]] bool sending_missed() const { return missed_documents_ + missed_records_ > 0; }

  // The peer has begun another scan: what the old one wanted is of no use.
  void clear() { *this = {}; }

  [[nodiscard]] bool empty() const {
    return fragment_.empty() && documents_.empty() && records_.empty() && lacking_.records.empty();
  }

  // The next answer: a part of a document, records, or what of it is lacking here. REQUIRES that it
  // is not empty.
  [[nodiscard]] Message next(crdt::Repository& repository);

 private:
  FragmentPart next_part();
  [[nodiscard]] bool begin(crdt::Repository& repository, const DocumentVersion& wanted);
  Records next_records(crdt::Repository& repository);

  std::deque<DocumentVersion> documents_;
  std::deque<crdt::Bytes> records_;
  Lacking lacking_;  // Among those records, so far.
  std::size_t wanted_bytes_ = 0;
  std::size_t missed_documents_ = 0;  // The first so many, with the one on its way.
  std::size_t missed_records_ = 0;    // Of the records.
  bool stored_ = false;               // The peer takes whole documents as they are stored.

  std::string key_;         // Of the fragment on its way,
  crdt::Bytes fragment_;    // its bytes; empty where there is none,
  std::uint32_t part_ = 0;  // and which part of it is next.
  bool as_stored_ = false;  // It is a document as it is stored.
};

}  // namespace gossip
