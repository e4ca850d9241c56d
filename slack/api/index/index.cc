#include "slack/api/index/index.h"

#include <set>
#include <vector>

#include "crdt/base/hash64.h"
#include "slack/feature/packed.h"
#include "slack/outbound/markup.h"
#include "slack/outbound/mrkdwn.h"
#include "slack/text/unicode.h"

namespace slack::api {
namespace {

constexpr std::string_view kIndexStateRow = "s";
constexpr std::string_view kEntryRows = "o";
constexpr std::string_view kOpenEntryRows = "o0";
constexpr std::string_view kOtherEntryRows = "o1";
constexpr std::size_t kEntryNameOffset = kOpenEntryRows.size() + sizeof(std::uint64_t);
constexpr std::size_t kSearchedUpdateCharsMax = 300;
constexpr std::size_t kRowsClearedPerStep = 256;
constexpr std::size_t kLogRowsPerIncident = 8;  // Reading these costs as much as indexing one.

struct IndexMark {
  std::uint64_t version = 0;
  std::string entry_key;  // Empty if the incident is not listed.
  std::uint64_t entry_hash = 0;
  std::uint64_t log_row = 0;  // The end of the log when the incident was indexed.

  static auto fields(auto& self) {
    return std::tie(self.version, self.entry_key, self.entry_hash, self.log_row);
  }
};

// Raise the leading number when the rows' format or meaning changes.
std::uint64_t index_basis(const StatusSet& statuses) {
  std::string basis = "3";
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

std::string entry_value_of(const ChannelId& id, const crdt::Document& document,
                           const IncidentSummary& summary) {
  const std::string_view update = read_field(document, FieldId{FieldKind::kUpdate}.path()).value();
  const std::string text = id.name() + ' ' + summary.channel + " #" + summary.channel_name + ' ' +
                           plain_text(summary.title) + ' ' +
                           plain_text(shorten(update, kSearchedUpdateCharsMax, 1000));
  crdt::ByteWriter out;
  out.short_run(casefold(text)).short_run(pack(summary));
  return out.take();
}

}  // namespace

IncidentSummary IndexEntry::summary() const { return unpack<IncidentSummary>(packed); }

IncidentIndex::State& IncidentIndex::state() {
  if (state_) return *state_;
  const auto stored = context_.local_rows().get(kIndexStateRow);
  return state_.emplace(stored ? unpack<State>(stored->value_or("")) : State{.clearing = true});
}

crdt::Result<void> IncidentIndex::advance(std::size_t count) {
  const StatusSet& statuses = settings_.get(context_).statuses;
  const std::uint64_t basis = index_basis(statuses);
  if (state().basis != basis && state().log_row > 0) start_over();
  state().basis = basis;
  crdt::Result<void> result;
  if (state().clearing) {
    clear_some();
  } else {
    result = follow_log(count, statuses);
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
      if (!key.starts_with(kChannelKeyPrefix) && !key.starts_with(kNoticeKeyPrefix)) continue;
      if (auto id = ChannelId::from_key(key)) changed.insert(*std::move(id));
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

crdt::Result<void> IncidentIndex::reindex(const ChannelId& id, std::uint64_t log_row,
                                          const StatusSet& statuses) {
  const crdt::LocalRows rows = context_.local_rows();
  const std::string mark_key = 'k' + id.name();
  const auto stored = rows.get(mark_key);
  if (!stored) {
    start_over();
    return {};
  }
  const auto before = unpack<IndexMark>(stored->value_or(""));
  // A busy incident appears all over a backlog. Reading it once covers all those rows.
  if (before.log_row >= log_row) return {};
  const auto version = incident_version(context_, id);
  if (!version) return version.error();
  if (*stored && before.version == *version) return {};
  const auto document = context_.copy_of(id.incident_key());
  const auto notices = context_.copy_of(id.notice_key());
  if (!document || !notices) return document ? notices.error() : document.error();

  const IncidentSummary summary = summarize(id, *document, *notices, statuses);
  IndexMark mark{*version, {}};
  if (summary.state != IncidentState::kHidden) {
    std::string value = entry_value_of(id, *document, summary);
    mark = {*version, entry_key_of(id, summary), crdt::hash64(value)};
    rows.put(mark.entry_key, std::move(value));
  }
  mark.log_row = context_.log_head();
  if (!before.entry_key.empty() && before.entry_key != mark.entry_key) rows.erase(before.entry_key);
  rows.put(mark_key, pack(mark));
  state().digest ^= before.entry_hash ^ mark.entry_hash;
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
    const std::string_view search_text = in.short_run();
    return visit({key, key.substr(kEntryNameOffset), search_text, in.short_run()});
  });
}

}  // namespace slack::api
