#include "node/engine/committed_rows.h"

#include <map>
#include <optional>
#include <utility>

namespace node {

void CommittedRows::save(const Memtable::Row& row, bool is_new) {
  const std::optional<crdt::BytesView> value = row.value();
  const State old_state = value ? State::kValue : State::kErased;
  saved_.push_back(
      {&row, is_new ? State::kAbsent : old_state, values_.size(), value ? value->size() : 0});
  if (value) values_ += *value;
}

void CommittedRows::retain(Memtable table) {
  if (!table.empty()) tables_.push_back(std::move(table));
}

void CommittedRows::clear() {
  constexpr std::size_t kReusedBytesMax = std::size_t{1} << 20;  // Far above a usual batch.
  tables_.clear();
  saved_.clear();
  values_.clear();
  if (values_.capacity() > kReusedBytesMax) values_.shrink_to_fit();
  if (saved_.capacity() * sizeof(Saved) > kReusedBytesMax) saved_.shrink_to_fit();
}

Memtable CommittedRows::rebuild() {
  std::map<const Memtable::Row*, Saved> by_row;
  for (const Saved& saved : saved_) by_row.emplace(saved.row, saved);
  Memtable rows;
  for (Memtable& table : tables_) {
    for (const Memtable::Row* row : table.list()) {
      const auto found = by_row.find(row);
      if (found == by_row.end()) {
        rows.set(row->key(), row->value());
      } else if (const Saved& saved = found->second; saved.state == State::kValue) {
        rows.set(row->key(), crdt::BytesView(values_).substr(saved.offset, saved.size));
      } else if (saved.state == State::kErased) {
        rows.set(row->key(), std::nullopt);
      }
    }
  }
  return rows;
}

}  // namespace node
