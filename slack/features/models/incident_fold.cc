#include "slack/features/models/incident_fold.h"

#include <algorithm>

#include "slack/domain/incident/links/merge.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/feature/timeline_key.h"

namespace slack::models {
namespace {

constexpr Work kRecordsPerStep = 256;
constexpr Work kWorkPerFold = 16;
constexpr Work kWorkPerStoredCommand = 3;  // Its text has to be parsed.

// Returns the incident whose fold includes this document's events: the end of its chain of merges
// if that lists the document as a source, or else the document itself.
crdt::Result<ChannelId> find_counted_in(FeatureContext& context, const ChannelId& id,
                                        const crdt::Document& document) {
  const auto merged_into = [](const crdt::Document& one) {
    return ChannelId::from_name(read_field(one, kMergedPath).value());
  };
  if (!merged_into(document)) return id;
  const ChannelId target = after_merges(context, id);
  const auto other = context.copy_of(target.incident_key());
  if (!other) return other.error();
  return !merged_into(*other) && std::ranges::contains(sources_of(*other), id) ? target : id;
}

// Queues the incident in which the document was counted before, if that has changed.
bool update_mark(const crdt::LocalRows& rows, const ChannelId& id, const FoldMark& mark) {
  const crdt::Bytes key = row_of(kMarkRows, id.name());
  const auto stored = rows.get(key);
  rows.put(key, pack(mark));
  if (!stored || !*stored) return stored.has_value();
  const std::string before = unpack<FoldMark>(**stored).counted_in;
  if (before != mark.counted_in) rows.put(row_of(kQueueRows, before), {});
  return true;
}

}  // namespace

crdt::Result<Work> IncidentFold::open(FeatureContext& context) {
  auto document = context.copy_of(id_.incident_key());
  if (!document) return document.error();
  document_ = *std::move(document);
  const auto counted_in = find_counted_in(context, id_, document_);
  if (!counted_in) return counted_in.error();
  counted_in_ = *counted_in;
  if (counted_in_ == id_) readers_.push_back({id_});
  for (const ChannelId& source : sources_of(document_)) {
    const auto other = context.copy_of(source.incident_key());
    const auto home = other ? find_counted_in(context, source, *other) : other.error();
    if (!home) return home.error();
    if (*home != id_) {
      former_sources_.emplace_back(source, *home);
    } else if (source != id_) {
      readers_.push_back({source});
    }
  }
  totals_.resize(catalog_->models.size());
  facts_.emplace(document_, id_, [this](const Fact& fact) { add(fact); });
  const auto notices = context.copy_of(id_.notice_key());
  if (!notices) return notices.error();
  access_.privacy = privacy_of(document_, facts_->incident(), *notices);
  if (access_.privacy != Privacy::kPublic) {
    access_.audience = join_names(audience_of(document_, facts_->incident(), *notices));
  }
  // The built-in model needs no events from a channel without an incident.
  const bool unused = catalog_->models.size() == 1 && !facts_->incident().declared;
  for (Reader& reader : readers_) reader.done = unused;
  return kWorkPerFold + static_cast<Work>(document_.leaf_count() / 2);
}

std::vector<IncidentFold::Reader>::const_iterator IncidentFold::next_reader() const {
  const auto reader = std::ranges::min_element(
      readers_, {}, [](const Reader& one) { return std::pair(one.done, one.position); });
  return reader == readers_.end() || reader->done ? readers_.end() : reader;
}

crdt::Result<Work> IncidentFold::read(FeatureContext& context, Reader& reader) {
  Work count = 0;
  const crdt::Bytes first = reader.next_key;
  const auto scanned = context.scan_records(timeline_prefix(reader.id.incident_key()), first,
                                            [&](crdt::BytesView key, crdt::BytesView value) {
                                              order_.add(value);
                                              reader.position = timeline_time(key);
                                              if (reader.oldest == crdt::WallTime{})
                                                reader.oldest = reader.position;
                                              if (++count < kRecordsPerStep) return true;
                                              reader.next_key.assign(key).append(1, '\0');
                                              return false;
                                            });
  if (!scanned) return scanned.error();
  reader.done = count < kRecordsPerStep;
  return count;
}

crdt::Result<Work> IncidentFold::step(FeatureContext& context) {
  if (!facts_) return open(context);
  auto work = read(context, readers_[static_cast<std::size_t>(next_reader() - readers_.begin())]);
  if (!work) return work;
  const std::uint64_t complete_before =
      done() ? ActivityOrder::kNoLimit
             : static_cast<std::uint64_t>(unix_seconds(next_reader()->position));
  while (const auto activity = order_.take(complete_before)) {
    facts_->add(*activity);
    if (activity->command) *work += kWorkPerStoredCommand;
    *work += static_cast<Work>(activity->events.size() * totals_.size() / 4);
  }
  return work;
}

void IncidentFold::add(const Fact& fact) {
  stats_.add(fact);
  for (std::size_t i = 0; i < totals_.size(); ++i) {
    add_fact(catalog_->models[i].model, fact, totals_[i]);
  }
}

bool IncidentFold::store(const crdt::LocalRows& rows, const ReplayState& state) {
  const bool merged = counted_in_ != id_;
  if (!merged) facts_->finish();
  for (std::size_t i = 0; i < totals_.size(); ++i) {
    const DeclaredModel& model = catalog_->models[i];
    const auto build = state.builds.find(model.name);
    if (build == state.builds.end()) continue;
    crdt::Bytes share;
    if (!merged && model.built_in()) share = stats_.finish(*facts_, catalog_->settings);
    if (!totals_[i].groups().empty()) share = crdt::encode_monoid(totals_[i]);
    const crdt::Bytes key = share_rows(build->second.generation) + id_.name();
    share.empty() ? rows.erase(key) : rows.put(key, pack(access_) + share);
  }
  rows.erase(row_of(kQueueRows, id_.name()));

  bool sound = true;
  for (const Reader& reader : readers_) {
    sound &= update_mark(rows, reader.id, {id_.name(), reader.oldest});
  }
  // The incident that counts this one writes the mark.
  if (merged) rows.put(row_of(kQueueRows, counted_in_.name()), {});
  // This document may have been a link in their chain of merges.
  for (const auto& [source, home] : former_sources_) {
    const auto mark = rows.get(row_of(kMarkRows, source.name()));
    const bool unaffected = mark && *mark && unpack<FoldMark>(**mark).counted_in == home.name();
    if (!unaffected) rows.put(row_of(kQueueRows, source.name()), {});
  }
  return sound;
}

}  // namespace slack::models
