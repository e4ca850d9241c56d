#include "slack/features/models/replayer.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/alert/history.h"
#include "slack/features/models/alert_fold.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/feature/timeline_key.h"

namespace slack::models {
namespace {

constexpr std::size_t kRowsPerStep = 256;

// Returns the name of the incident that a document or timeline record belongs to, or "".
std::string_view incident_named_by(std::string_view key) {
  if (key.starts_with(kTimelineKind)) key = timeline_document(key);
  // That document says who may see the incident.
  if (documents::kNotices.has(key)) return key.substr(documents::kNotices.prefix.size());
  return documents::kIncident.has(key) ? key.substr(documents::kIncident.prefix.size()) : "";
}

// Returns the first incident key after `after` that has a document or records, or "". Records can
// arrive before their document, or outlive it when a disk is lost.
crdt::Result<std::string> next_incident_key(FeatureContext& context, const std::string& after) {
  const auto documents = context.document_keys(documents::kIncident.prefix, after, 1);
  std::string next = documents.empty() ? "" : documents.front();
  const auto read =
      context.scan_records(kTimelineKind + documents::kIncident.key(), kTimelineKind + after + '\1',
                           [&](crdt::BytesView key, crdt::BytesView) {
                             const std::string_view owner = timeline_document(key);
                             if (next.empty() || owner < next) next = owner;
                             return false;
                           });
  if (!read) return read.error();
  return next;
}

}  // namespace

Replayer::Replayer(FeatureContext& context) : context_(context) {
  const auto stored = context.local_rows().get(kStateRow);
  // Without a state there are no builds, and the back-fill covers all earlier changes.
  state_ = stored && *stored ? ReplayState::decode(**stored) : ReplayState{context.log_head()};
  if (crdt::injected(crdt::Bug::kRestartSkipsLog)) state_.log_row = context.log_head();
  counted_ = state_.back_filled;
}

void Replayer::save() { context_.local_rows().put(kStateRow, state_.encode()); }

void Replayer::adopt(CatalogPtr catalog) {
  catalog_ = std::move(catalog);
  const auto earlier = std::exchange(state_.builds, {});
  for (const DeclaredModel& model : catalog_->models) {
    if (!model.error.empty()) continue;
    const auto built = earlier.find(model.name);
    const bool same = built != earlier.end() && built->second.fingerprint == model.fingerprint;
    state_.builds[model.name] =
        same ? built->second : ModelBuild{model.fingerprint, context_.unique_id().high};
    if (!same) restart_back_fill();
  }
  if (state_.builds == earlier) return;
  fold_.reset();
  has_old_builds_ = true;
  save();
}

void Replayer::restart_back_fill() {
  state_.back_filled.clear();
  state_.done = 0;
  counted_ = "";
  left_ = 0;
}

const ModelBuild* Replayer::build_of(std::string_view model) const {
  const auto found = state_.builds.find(model);
  return found == state_.builds.end() ? nullptr : &found->second;
}

BackFillProgress Replayer::progress() const {
  return {state_.done, state_.done + std::max<std::uint64_t>(left_, 1)};
}

void Replayer::start_round() {
  if (!round_) round_ = Round{context_.log_head()};
}

void Replayer::refold(std::string_view incident) {
  context_.local_rows().put(row_of(kQueueRows, incident), {});
  covered_.reset();
  start_round();
}

bool Replayer::busy() const { return fold_ || round_ || has_old_builds_ || state_.back_filling(); }

crdt::Result<Work> Replayer::step() {
  if (fold_) return step_fold();
  if (has_old_builds_) return erase_old_builds();
  back_fill_turn_ = state_.back_filling() && !(round_ && back_fill_turn_);
  if (back_fill_turn_) return step_back_fill();
  return step_round();
}

crdt::Result<Work> Replayer::step_fold() {
  auto work = fold_->step(context_);
  if (work && !fold_->done()) return work;
  if (work && back_fill_turn_) {
    state_.back_filled = fold_->id().incident_key();
    ++state_.done;
    left_ -= std::min<std::uint64_t>(left_, 1);
  }
  if (work && !fold_->store(context_.local_rows(), state_)) {
    context_.warn("a row of the read models is corrupt; rebuilding them");
    for (auto& [name, build] : state_.builds) build.complete = false;
    restart_back_fill();
  }
  if (work) queue_alerts_of(context_.local_rows(), fold_->id());
  fold_.reset();
  save();
  return work;
}

crdt::Result<Work> Replayer::step_back_fill() {
  if (counted_) {
    const auto keys = context_.document_keys(documents::kIncident.prefix, *counted_, kRowsPerStep);
    left_ += keys.size();
    counted_ = keys.size() == kRowsPerStep ? std::optional(keys.back()) : std::nullopt;
    return static_cast<Work>(keys.size());
  }
  const auto next = next_incident_key(context_, state_.back_filled);
  if (!next) return next.error();
  if (next->empty() && reads_alerts(*catalog_)) {
    // The keys of histories sort after those of incidents.
    const auto keys =
        context_.document_keys(documents::kAlertHistory.prefix, state_.back_filled, 1);
    if (!keys.empty()) {
      auto work = fold_alert(context_, *catalog_, state_, keys.front());
      if (work) state_.back_filled = keys.front();
      save();
      return work;
    }
  }
  if (next->empty()) {
    for (auto& [name, build] : state_.builds) build.complete = true;
    covered_.reset();  // The back-fill may have queued incidents.
    start_round();
    save();
  } else if (const auto id = ChannelId::from_key(*next)) {
    fold_.emplace(catalog_, *id);
  } else {
    state_.back_filled = *next;
  }
  return 1;
}

crdt::Result<Work> Replayer::step_round() {
  if (state_.log_row < round_->target) return queue_changed();
  if (!round_->cutoff_version) {
    const auto version = context_.version(std::string(crdt::kCutoffKey));
    if (!version) return version.error();
    round_->cutoff_version = *version;
  }
  if (state_.cutoff_version != *round_->cutoff_version) return queue_expired();
  std::string next;
  context_.local_rows().scan(kQueueRows, {}, [&](crdt::BytesView key, const auto&) {
    next = key;
    return false;
  });
  if (next.empty()) {
    covered_ = round_->target;
    round_.reset();
  } else if (next.starts_with(row_of(kQueueRows, documents::kAlertHistory.prefix))) {
    return fold_alert(context_, *catalog_, state_, next.substr(kQueueRows.size()));
  } else if (const auto id = ChannelId::from_name(next.substr(kQueueRows.size()))) {
    fold_.emplace(catalog_, *id);
  } else {
    context_.local_rows().erase(next);
  }
  return 1;
}

crdt::Result<Work> Replayer::queue_changed() {
  std::set<std::string, std::less<>> incidents;
  std::size_t keys_read = 0;
  const bool has_alerts = reads_alerts(*catalog_);
  std::uint64_t last = round_->target;
  const auto read = context_.scan_log(state_.log_row, [&](std::uint64_t seq, const auto& row) {
    if (seq > round_->target) return false;
    for (const auto* keys : {&row.documents, &row.records}) {
      if (crdt::injected(crdt::Bug::kLateRecordsNotFolded) && keys == &row.records) continue;
      for (const std::string& key : *keys) {
        const std::string_view name = has_alerts && documents::kAlertHistory.has(key)
                                          ? std::string_view(key)
                                          : incident_named_by(key);
        if (!name.empty() && !incidents.contains(name)) incidents.emplace(name);
      }
    }
    keys_read += 1 + row.records.size() / 4;
    if (keys_read >= kRowsPerStep) last = seq;
    return keys_read < kRowsPerStep;
  });
  if (!read) return read.error();
  const crdt::LocalRows rows = context_.local_rows();
  for (const std::string& name : incidents) rows.put(row_of(kQueueRows, name), {});
  state_.log_row = last;
  save();
  return static_cast<Work>(1 + keys_read + incidents.size());
}

Work Replayer::queue_expired() {
  const crdt::LocalRows rows = context_.local_rows();
  const std::string after = round_->checked;
  std::vector<std::string> stale;
  std::size_t count = 0;
  rows.scan(kMarkRows, after, [&](crdt::BytesView key, const crdt::Result<crdt::BytesView>& mark) {
    const std::string name(key.substr(kMarkRows.size()));
    const crdt::WallTime oldest = mark ? unpack<FoldMark>(*mark).oldest : crdt::WallTime::min();
    if (oldest != crdt::WallTime{} &&
        oldest < context_.cutoff().of(documents::kIncident.key(name))) {
      stale.push_back(name);
    }
    round_->checked = key;
    return ++count < kRowsPerStep;
  });
  for (const std::string& name : stale) rows.put(row_of(kQueueRows, name), {});
  if (count < kRowsPerStep) {
    state_.cutoff_version = *round_->cutoff_version;
    save();
  }
  return static_cast<Work>(1 + count + stale.size());
}

Work Replayer::erase_old_builds() {
  std::set<crdt::Bytes, std::less<>> current;
  for (const auto& [name, build] : state_.builds) current.insert(share_rows(build.generation));
  const crdt::LocalRows rows = context_.local_rows();
  std::vector<crdt::Bytes> old;
  std::optional<crdt::Bytes> after = "";
  while (after) {
    const crdt::Bytes from = *std::exchange(after, std::nullopt);
    rows.scan(kShareRows, from, [&](crdt::BytesView key, const auto&) {
      const auto build = current.find(key.substr(0, share_rows(0).size()));
      if (build != current.end()) after = *build + '\xff';  // Skips all its rows.
      if (build == current.end()) old.emplace_back(key);
      return !after && old.size() < kRowsPerStep;
    });
  }
  for (const crdt::Bytes& key : old) rows.erase(key);
  has_old_builds_ = old.size() == kRowsPerStep;
  return static_cast<Work>(1 + 2 * old.size());
}

}  // namespace slack::models
