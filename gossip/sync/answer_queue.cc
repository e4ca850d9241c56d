#include "gossip/sync/answer_queue.h"

#include <algorithm>
#include <utility>

#include "crdt/base/check.h"
#include "crdt/codec/codec.h"
#include "gossip/protocol/wire.h"

namespace gossip {
namespace {

// The approximate memory overhead of a queued item.
constexpr std::size_t kItemBytes = 64;

std::size_t size_of(const DocumentVersion& wanted) {
  return kItemBytes + wanted.key.size() +
         wanted.version.entries().size() * sizeof(crdt::VersionVector::Entry);
}

std::size_t size_of(const crdt::Bytes& key) { return kItemBytes + key.size(); }

}  // namespace

bool AnswerQueue::add(const Want& want) {
  for (const DocumentVersion& document : want.documents) wanted_bytes_ += size_of(document);
  for (const crdt::Bytes& key : want.records) wanted_bytes_ += size_of(key);
  if (wanted_bytes_ > kWantedBytesMax) return false;
  stored_ = stored_ || want.stored;
  documents_.insert(documents_.end(), want.documents.begin(), want.documents.end());
  records_.insert(records_.end(), want.records.begin(), want.records.end());
  return true;
}

bool AnswerQueue::add_missed(const Want& missed) {
  CHECK(empty());
  if (!add(missed)) {
    clear();
    return false;
  }
  missed_documents_ = documents_.size();
  missed_records_ = records_.size();
  return true;
}

FragmentPart AnswerQueue::next_part() {
  const std::size_t from = part_ * kFragmentPartMax;
  const bool last = from + kFragmentPartMax >= fragment_.size();
  FragmentPart part{key_,       part_++,
                    last,       fragment_.substr(from, kFragmentPartMax),
                    as_stored_, missed_documents_ > 0};
  if (last) fragment_.clear();
  if (last && missed_documents_ > 0) --missed_documents_;
  return part;
}

Records AnswerQueue::next_records(crdt::ReadView& repository) {
  Records answer{{}, missed_records_ > 0};
  std::size_t bytes = 0;
  for (; !records_.empty() && answer.missed == (missed_records_ > 0); records_.pop_front()) {
    const crdt::Bytes& key = records_.front();
    const auto stored = repository.record(key);
    if (stored && *stored) {
      const std::size_t size = key.size() + (*stored)->size();
      if (bytes + size > kRecordsBytesMax && !answer.records.empty()) break;
      bytes += size;
      answer.records.push_back({key, **stored});
    } else {
      lacking_.records.push_back(key);
    }
    wanted_bytes_ -= size_of(key);
    if (answer.missed) --missed_records_;
  }
  return answer;
}

bool AnswerQueue::begin(crdt::ReadView& repository, const DocumentVersion& wanted) {
  key_ = wanted.key;
  part_ = 0;
  as_stored_ = false;
  if (stored_ && wanted.version.empty()) {
    auto stored = repository.export_rows(wanted.key);
    if (!stored) return false;
    // Corrupt rows are not sent. Repository::fragment() detects them below.
    as_stored_ = *stored && (*stored)->size() <= crdt::kMessageBytesMax &&
                 crdt::StoredDocument::read(**stored).has_value();
    if (as_stored_) fragment_ = std::move(**stored);
  }
  if (as_stored_) return true;
  const auto fragment = repository.fragment(wanted.key, wanted.version);
  if (fragment) fragment_ = crdt::encode(*fragment);
  return fragment.has_value();
}

Message AnswerQueue::next(crdt::ReadView& repository) {
  CHECK(!empty());
  if (fragment_.empty() && !documents_.empty()) {
    const DocumentVersion wanted = std::move(documents_.front());
    documents_.pop_front();
    wanted_bytes_ -= size_of(wanted);
    if (!begin(repository, wanted)) {
      if (missed_documents_ > 0) --missed_documents_;
      return Lacking{{wanted.key}, {}};
    }
  }
  if (!fragment_.empty()) return next_part();
  Records answer = next_records(repository);
  if (answer.records.empty()) return std::exchange(lacking_, {});
  return answer;
}

}  // namespace gossip
