#include "crdt/repository/components/corruption_tracker.h"

#include <algorithm>
#include <tuple>

#include "crdt/base/checksum.h"
#include "crdt/repository/document_rows.h"
#include "crdt/repository/keyspace.h"

namespace crdt {
namespace {

std::string printable_key(BytesView key) {
  std::string text;
  for (const char c : key) text.push_back(c >= ' ' && c <= '~' ? c : '.');
  return text;
}

std::string printable_list(const std::vector<std::string>& names) {
  constexpr std::size_t kNamesMax = 8;  // Keeps the message on one line.
  std::string text;
  for (std::size_t i = 0; i < names.size() && i < kNamesMax; ++i) {
    text += (i == 0 ? "" : ", ") + printable_key(names[i]);
  }
  if (names.size() > kNamesMax) {
    text += " and " + std::to_string(names.size() - kNamesMax) + " more";
  }
  return text;
}

std::string repair_outcome(bool complete, const std::vector<std::string>& lost_groups) {
  if (complete) return " from other peers";
  const std::string lost = printable_list(lost_groups);
  if (lost.empty()) {
    return "; no peer had a complete copy, so values that only this peer had removed have "
           "reappeared";
  }
  return "; no peer had a complete copy, so unreplicated data in " + lost + " is lost";
}

}  // namespace

void CorruptionTracker::begin_epoch(Transaction& txn, ReplicaId epoch) {
  epoch_ = epoch;
  documents_.clear();
  std::vector<std::string> corrupt_states;
  txn.scan(keyspace::corruption_flags(), keyspace::corruption_flags_end(),
           [&](BytesView row, BytesView raw) {
             const std::string key(keyspace::tail_of(row));
             const Result<BytesView> value = verify_checksum(raw);
             Result<CorruptDocument> state =
                 value ? decode_corrupt_document(*value) : value.error();
             if (!state) {
               corrupt_states.push_back(key);
               return true;
             }
             if (!state->repaired)
               state->answered.clear();  // The copies that they sent were not stored.
             documents_.emplace(key, std::move(*state));
             return true;
           });
  for (const std::string& key : corrupt_states) std::ignore = report_document(txn, key);
  scrub_due_ = scrub_due_ || !documents_.empty();
}

Error CorruptionTracker::report_document(Transaction& txn, const std::string& key) {
  Error error("document " + key + " is damaged in this peer's store (checksum mismatch)");
  if (epoch_ == ReplicaId{} || is_unreadable(key)) return error;
  ++counts_.found;
  DocumentRemains remains = read_document_remains(txn, key);
  CorruptDocument state{epoch_, remains.header_lost, false, std::move(remains.known), {}, {}};
  documents_.insert_or_assign(key, std::move(state));
  save(txn, key);
  messages_.push_back({error.message + "; requesting it from other peers"});
  return error;
}

Error CorruptionTracker::report_record(BytesView key) {
  Error error("record " + printable_key(key) +
              " is damaged in this peer's store (checksum mismatch)");
  if (epoch_ == ReplicaId{} || records_.size() >= kRecordsMax) return error;
  if (!records_.try_emplace(Bytes(key)).second) return error;
  ++counts_.found;
  messages_.push_back({error.message + "; requesting it from other peers"});
  return error;
}

Error CorruptionTracker::report_log_row(std::uint64_t seq) {
  Error error("row " + std::to_string(seq) +
              " of the replication log is damaged in this peer's store (checksum mismatch)");
  if (!log_rows_.insert(seq).second) return error;
  ++counts_.found;
  scrub_due_ = true;
  messages_.push_back({error.message + "; rewriting it"});
  return error;
}

void CorruptionTracker::add_answer(Transaction& txn, const std::string& key, const Bytes& peer,
                                   const Fragment* copy) {
  CorruptDocument& state = documents_.at(key);
  if (!state.repaired && copy != nullptr) state.gathered.merge(*copy);
  state.answered.insert(peer);
  save(txn, key);
}

Document CorruptionTracker::take_gathered(const std::string& key) {
  return std::exchange(documents_.at(key).gathered, {});
}

void CorruptionTracker::document_repaired(Transaction& txn, const std::string& key, bool complete,
                                          const std::vector<std::string>& lost_groups) {
  documents_.at(key).repaired = true;
  save(txn, key);
  ++counts_.repaired;
  if (!complete) ++counts_.lost;
  messages_.push_back(
      {"document " + key + " was repaired" + repair_outcome(complete, lost_groups)});
}

void CorruptionTracker::stop_tracking(Transaction& txn, const std::string& key) {
  txn.erase(keyspace::corruption_flag(key));
  documents_.erase(key);
}

void CorruptionTracker::remove_answer(Transaction& txn, const std::string& key, const Bytes& peer) {
  const auto found = documents_.find(key);
  if (found != documents_.end() && found->second.answered.erase(peer) != 0) save(txn, key);
}

void CorruptionTracker::document_restored_from_cache(const std::string& key) {
  ++counts_.found;
  ++counts_.repaired;
  messages_.push_back(
      {"document " + key + " was damaged in this peer's store; it was repaired from memory"});
}

void CorruptionTracker::record_repaired(const Bytes& key) {
  ++counts_.repaired;
  if (records_.erase(key) == 0) ++counts_.found;
  messages_.push_back({"record " + printable_key(key) + " was repaired from another peer"});
}

void CorruptionTracker::record_lost(const Bytes& key) {
  ++counts_.lost;
  messages_.push_back({"record " + printable_key(key) + " is lost: no peer has an intact copy",
                       /*record_lost=*/true});
  records_.erase(key);
}

void CorruptionTracker::log_row_repaired(std::uint64_t seq) {
  log_rows_.erase(seq);
  ++counts_.repaired;
}

bool CorruptionTracker::is_unreadable(const std::string& key) const {
  const auto found = documents_.find(key);
  return found != documents_.end() && !found->second.repaired;
}

std::size_t CorruptionTracker::unreadable_documents() const {
  const auto unrepaired = [](const auto& entry) { return !entry.second.repaired; };
  return static_cast<std::size_t>(std::count_if(documents_.begin(), documents_.end(), unrepaired));
}

void CorruptionTracker::save(Transaction& txn, const std::string& key) {
  txn.put(keyspace::corruption_flag(key), with_checksum(encode(documents_.at(key))));
}

}  // namespace crdt
