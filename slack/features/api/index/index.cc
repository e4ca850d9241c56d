#include "slack/features/api/index/index.h"

#include <set>
#include <vector>

#include "crdt/base/hash64.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/feature/timeline_key.h"

namespace slack::api {
namespace {

constexpr std::string_view kIndexStateRow = "s";
constexpr std::string_view kEntryRows = "o";
constexpr std::string_view kOpenEntryRows = "o0";
constexpr std::string_view kOtherEntryRows = "o1";
constexpr std::size_t kEntryNameOffset = kOpenEntryRows.size() + sizeof(std::uint64_t);
constexpr std::string_view kIndexCheckpointRows = "k";
constexpr std::string_view kSearchedTextRows = "w";
constexpr std::string_view kPassageRows = "x";
constexpr std::string_view kOpenTaskRows = "t";
constexpr std::size_t kFlagsPerIncident = 256;  // Reading these costs as much as indexing one.
constexpr std::size_t kRowsClearedPerStep = 256;
constexpr std::size_t kLogRowsPerIncident = 8;  // Reading these costs as much as indexing one.

struct IndexCheckpoint {
  std::string entry_key;  // Empty if the incident is not listed.
  std::uint64_t entry_hash = 0;
  std::uint64_t log_row = 0;  // The end of the log when the incident was indexed.
  crdt::WallTime oldest_record;

  static auto fields(auto& self) {
    return std::tie(self.entry_key, self.entry_hash, self.log_row, self.oldest_record);
  }
};

// Raise the leading number when the rows' format or meaning changes.
std::uint64_t index_basis(const StatusSet& statuses) {
  std::string basis = "9 " + statuses.initial().name;
  for (const Status& status : statuses.all()) {
    if (status.finished) basis.append(" ").append(status.name);
  }
  return crdt::hash64(basis);
}

std::string entry_key_of(const ChannelId& id, const IncidentSummary& summary) {
  const auto age = ~static_cast<std::uint64_t>(unix_seconds(summary.started));
  return std::string(summary.state == IncidentState::kOpen ? kOpenEntryRows : kOtherEntryRows) +
         crdt::big_endian(age) + id.name();
}

// Returns the hash of the rows.
std::uint64_t store_index_rows(const crdt::LocalRows& rows, const std::string& name,
                               const std::string& entry_key, const IndexedIncident& indexed) {
  const std::string text = searched_text_of(indexed.passages);
  crdt::ByteWriter entry;
  entry.length_prefixed(search_filter_of(text)).length_prefixed(pack(indexed.summary));
  const std::pair<std::string, crdt::Bytes> all[] = {
      {entry_key, entry.take()},
      {std::string(kSearchedTextRows) + name, text},
      {std::string(kPassageRows) + name, pack(indexed.passages)},
      {std::string(kOpenTaskRows) + name,
       indexed.tasks.empty() ? "" : pack(IncidentTasks{indexed.summary, indexed.tasks})}};
  std::uint64_t hash = 0;
  for (const auto& [key, value] : all) {
    const bool stored = !entry_key.empty() && !value.empty();
    if (stored) hash = crdt::mix64(hash ^ crdt::hash64(value));
    if (!key.empty()) stored ? rows.put(key, value) : rows.erase(key);
  }
  return hash;
}

}  // namespace

IncidentSummary IndexEntry::summary() const { return unpack<IncidentSummary>(packed); }

IncidentIndex::State& IncidentIndex::state() {
  if (state_) return *state_;
  const auto stored = context_.local_rows().get(kIndexStateRow);
  State& loaded = state_.emplace(unpack<State>(stored ? stored->value_or("") : ""));
  // An earlier release may have written the rows, and an idle peer never calls advance().
  if (!stored ||
      (loaded.log_row > 0 && loaded.basis != index_basis(settings_of(context_).statuses)))
    loaded = {.clearing = true};
  return loaded;
}

crdt::Result<void> IncidentIndex::advance(std::size_t count) {
  const StatusSet& statuses = settings_of(context_).statuses;
  const std::uint64_t basis = index_basis(statuses);
  if (state().basis != basis && state().log_row > 0) start_over();
  state().basis = basis;
  crdt::Result<void> result;
  if (state().clearing) {
    clear_some();
  } else {
    result = expiring_after_ ? expire_some(count, statuses) : follow_log(count, statuses);
  }
  const auto cutoff_version = context_.version(std::string(crdt::kCutoffKey));
  if (!expiring_after_ && cutoff_version && *cutoff_version != state().cutoff_version) {
    expiring_after_ = "";
    expiring_to_ = *cutoff_version;
  }
  context_.local_rows().put(kIndexStateRow, pack(state()));
  return result;
}

void IncidentIndex::clear_some() {
  const crdt::LocalRows rows = context_.local_rows();
  std::vector<crdt::Bytes> keys;
  rows.scan({}, {}, [&](crdt::BytesView key, const auto&) {
    keys.emplace_back(key);
    return keys.size() < kRowsClearedPerStep;
  });
  for (const crdt::Bytes& key : keys) rows.erase(key);
  state().clearing = keys.size() == kRowsClearedPerStep;
}

crdt::Result<void> IncidentIndex::follow_log(std::size_t count, const StatusSet& statuses) {
  std::set<ChannelId> changed;
  std::size_t rows_read = 0;
  std::uint64_t last = context_.log_head();
  const auto read = context_.scan_log(state().log_row, [&](std::uint64_t seq, const auto& row) {
    for (const std::string& key : row.documents) {
      if (!documents::kIncident.has(key) && !documents::kNotices.has(key)) continue;
      if (auto id = ChannelId::from_key(key)) changed.insert(*std::move(id));
    }
    for (const crdt::Bytes& key : row.records) {
      if (!key.starts_with(kTimelineKind) || !documents::kIncident.has(timeline_document(key)))
        continue;
      if (auto id = ChannelId::from_key(timeline_document(key))) changed.insert(*std::move(id));
    }
    if (changed.size() + ++rows_read / kLogRowsPerIncident < count) return true;
    last = seq;
    return false;
  });
  if (!read) return read.error();
  for (const ChannelId& id : changed) {
    if (const auto indexed = reindex(id, last, statuses); !indexed) return indexed.error();
    if (state().clearing) return {};
  }
  state().log_row = last;
  return {};
}

crdt::Result<void> IncidentIndex::expire_some(std::size_t count, const StatusSet& statuses) {
  std::vector<ChannelId> stale;
  std::optional<std::string> last;
  std::size_t marks_read = 0;
  context_.local_rows().scan(
      kIndexCheckpointRows, expiring_after_.value_or(""),
      [&](crdt::BytesView key, const auto& value) {
        const auto id = ChannelId::from_name(key.substr(kIndexCheckpointRows.size()));
        const crdt::WallTime oldest =
            value ? unpack<IndexCheckpoint>(*value).oldest_record : crdt::WallTime::min();
        if (id && oldest != crdt::WallTime{} && oldest < context_.cutoff().of(id->incident_key()))
          stale.push_back(*id);
        if (stale.size() + ++marks_read / kFlagsPerIncident >= count) last = key;
        return !last;
      });
  for (const ChannelId& id : stale) {
    if (const auto indexed = reindex(id, std::nullopt, statuses); !indexed) return indexed.error();
  }
  expiring_after_ = last;
  if (!last) state().cutoff_version = expiring_to_;
  return {};
}

crdt::Result<void> IncidentIndex::reindex(const ChannelId& id, std::optional<std::uint64_t> log_row,
                                          const StatusSet& statuses) {
  const crdt::LocalRows rows = context_.local_rows();
  const std::string mark_key = id.key(kIndexCheckpointRows);
  const auto stored = rows.get(mark_key);
  if (!stored) {
    start_over();
    return {};
  }
  const auto before = unpack<IndexCheckpoint>(stored->value_or(""));
  // A busy incident appears all over a backlog. Reading it once covers all those rows.
  if (log_row && before.log_row >= *log_row) return {};
  const auto indexed = read_for_index(context_, id, statuses);
  if (!indexed) return indexed.error();
  const bool listed = indexed->summary.state != IncidentState::kHidden;
  IndexCheckpoint mark{listed ? entry_key_of(id, indexed->summary) : "", 0, context_.log_head(),
                       indexed->oldest_record};
  mark.entry_hash = store_index_rows(rows, id.name(), mark.entry_key, *indexed);
  if (!before.entry_key.empty() && before.entry_key != mark.entry_key) rows.erase(before.entry_key);
  rows.put(mark_key, pack(mark));
  state().digest ^= before.entry_hash ^ mark.entry_hash;
  // The history of the incident that took this one over includes this one's.
  if (log_row && indexed->merged_into) return reindex(*indexed->merged_into, log_row, statuses);
  return {};
}

void IncidentIndex::scan(Range range, std::string_view after,
                         const std::function<bool(const IndexEntry&)>& visit) {
  if (state().clearing) return;
  const std::string_view prefix = range == Range::kAll    ? kEntryRows
                                  : range == Range::kOpen ? kOpenEntryRows
                                                          : kOtherEntryRows;
  context_.local_rows().scan(prefix, after, [&](crdt::BytesView key, const auto& value) {
    if (!value || key.size() < kEntryNameOffset) {
      start_over();
      return true;
    }
    crdt::ByteReader in(*value);
    const std::string_view search_filter = in.length_prefixed();
    return visit({key, key.substr(kEntryNameOffset), search_filter, in.length_prefixed()});
  });
}

void IncidentIndex::scan_tasks(
    std::string_view after,
    const std::function<bool(std::string_view name, const IncidentTasks&)>& visit) {
  if (state().clearing) return;
  const std::string first = std::string(kOpenTaskRows).append(after);
  context_.local_rows().scan(kOpenTaskRows, first, [&](crdt::BytesView key, const auto& value) {
    if (value) return visit(key.substr(kOpenTaskRows.size()), unpack<IncidentTasks>(*value));
    start_over();
    return true;
  });
}

crdt::Bytes IncidentIndex::read_row(std::string_view kind, std::string_view name) {
  auto stored = context_.local_rows().get(std::string(kind).append(name));
  if (stored) return std::move(*stored).value_or("");
  start_over();
  return {};
}

std::string IncidentIndex::searched_text(std::string_view name) {
  return read_row(kSearchedTextRows, name);
}

std::vector<Passage> IncidentIndex::passages(std::string_view name) {
  return unpack<std::vector<Passage>>(read_row(kPassageRows, name));
}

}  // namespace slack::api
