#include "slack/features/models/read_models.h"

#include <algorithm>
#include <utility>

#include "slack/runtime/feature/long_work.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/work/key_scan.h"
#include "slack/runtime/work/wait_list.h"

namespace slack::models {
namespace {

// About 1 ms, which leaves half of each kSlicePause to requests.
constexpr Work kWorkPerSlice = 800;
constexpr LongKind kModelQueries{"too many queries are waiting"};
// A failed read restarts the replica. This keeps that from being a busy loop.
constexpr std::chrono::seconds kFirstSliceAfter{2};
// A round reads the whole history of each changed incident, so costly rounds are made rarer.
constexpr std::chrono::milliseconds kRoundEveryMin = std::chrono::seconds(30);
constexpr std::chrono::milliseconds kRoundEveryMax = std::chrono::minutes(10);
constexpr std::chrono::milliseconds kPausePerWork{1};

// Returns false if the row is invalid.
bool add_share(const Query& query, crdt::BytesView row) {
  crdt::ByteReader in(row);
  ShareAccess access;
  unpack_from(in, access);
  if (in.bad()) return false;
  return (query.admits && !query.admits(access)) || query.add(row.substr(row.size() - in.left()));
}

}  // namespace

crdt::Result<void> ReadModels::refresh_catalog() {
  if (!replayer_) replayer_.emplace(*context_);
  const auto catalog = read_catalog(*context_);
  if (!catalog) return catalog.error();
  replayer_->adopt(*catalog);
  catalog_stale_ = false;
  return {};
}

crdt::Result<CatalogPtr> ReadModels::catalog() {
  if (context_->read_only()) {
    return crdt::Error("this peer cannot store changes, so it cannot update its read models");
  }
  if (const auto refreshed = refresh_catalog(); !refreshed) return refreshed.error();
  next_slice_ = context_->now().steady;
  return replayer_->catalog();
}

Freshness ReadModels::freshness_of(std::string_view model) const {
  const ModelBuild* build = replayer_->build_of(model);
  if (build == nullptr) return {ModelState::kInvalid};
  return build->complete ? Freshness{} : Freshness{ModelState::kBackFilling, replayer_->progress()};
}

Freshness ReadModels::freshness_of(const Waiting& waiting) const {
  const ModelBuild* build = replayer_->build_of(waiting.query.model);
  // The model has been changed since, and the shares that the query reads are being erased.
  if (build == nullptr || build->generation != waiting.generation) {
    return {ModelState::kBackFilling, replayer_->progress()};
  }
  if (build->complete && !replayer_->covers(waiting.row)) return {ModelState::kCatchingUp};
  return freshness_of(waiting.query.model);
}

crdt::Result<void> ReadModels::ask(Query query) {
  const ModelBuild* build = replayer_->build_of(query.model);
  if (build == nullptr) return crdt::Error("this peer does not run the model");
  const crdt::Instant until = context_->now().steady + query.patience;
  wanted_row_ = context_->log_head();
  Waiting waiting{std::move(query), build->generation, *wanted_row_, until};
  if (context_->queue_long(kModelQueries,
                           std::bind_front(&ReadModels::advance, this, std::move(waiting))))
    return {};
  return crdt::Error(std::string(kModelQueries.refusal));
}

bool ReadModels::advance(Waiting& waiting, Budget& budget) {
  if (!waiting.freshness) {
    if (context_->now().steady < waiting.until && freshness_of(waiting).partial()) return false;
    waiting.freshness = freshness_of(waiting);
  }
  const crdt::Bytes build = share_rows(waiting.generation);
  const std::string& installation = waiting.query.installation;
  std::vector<std::string> corrupt;
  context_->local_rows().scan(
      installation.empty() ? build : build + installation + '/', crdt::Bytes(waiting.read),
      [&](crdt::BytesView key, const crdt::Result<crdt::BytesView>& share) {
        if (!share || !add_share(waiting.query, *share))
          corrupt.emplace_back(key.substr(build.size()));
        waiting.read = key;
        return budget.spend(Budget::kRow * (1 + (share ? share->size() / 64 : 0)));
      });
  for (const std::string& incident : corrupt) replayer_->refold(incident);
  if (!waiting.freshness->partial() && !corrupt.empty())
    waiting.freshness = {ModelState::kCatchingUp};
  if (budget.left() == 0) return false;
  if (std::exchange(waiting.query.with_default, false)) {
    waiting.query.installation = kDefaultWorkspace;
    waiting.read.clear();
    return advance(waiting, budget);
  }
  const Freshness now = freshness_of(waiting);
  waiting.query.done(now.state == ModelState::kBackFilling ? now : *waiting.freshness);
  return true;
}

void ReadModels::run_replayer(Work budget) {
  while (budget > 0 && context_->now().steady >= paused_until_) {
    if (wanted_row_ && replayer_->covers(*wanted_row_)) wanted_row_.reset();
    if (wanted_row_) replayer_->start_round();
    if (!replayer_->busy()) return;
    const auto work = replayer_->step();
    if (!work) paused_until_ = context_->now().steady + work::kRepairWait;
    const Work spent = std::max<Work>(work ? *work : 0, 1);
    budget -= spent;
    recent_work_ += spent;
  }
}

void ReadModels::ask_stats(const StatsRequest& request, std::function<void(StatsAnswer)> done) {
  Query query = stats_query(request.since, [done = std::move(done)](StatsResult result) {
    done({std::move(result.stats), result.freshness.partial()});
  });
  query.installation = request.installation;
  query.with_default = request.with_default;
  query.patience = request.patience;
  query.admits = [request](const ShareAccess& access) {
    return access.privacy == Privacy::kPublic || has_name(access.audience, request.user) ||
           (request.with_unknown && access.privacy == Privacy::kUnknown);
  };
  if (catalog()) std::ignore = ask(std::move(query));
}

std::optional<crdt::Instant> ReadModels::tick() {
  const crdt::Instant now = context_->now().steady;
  if (!next_slice_) next_slice_ = now + kFirstSliceAfter;
  if (now < *next_slice_) return next_slice_;
  if (catalog_stale_ && !refresh_catalog() && !wanted_row_) {
    return next_slice_ = now + work::kRepairWait;
  }
  if (next_round_ && *next_round_ <= now) {
    next_round_.reset();
    recent_work_ = 0;
    replayer_->start_round();
  }
  if (replayer_->busy() || wanted_row_) {
    run_replayer(kWorkPerSlice);
    if (now < paused_until_) return paused_until_;
    return next_slice_ = now + work::kSlicePause;
  }
  if (!next_round_ && !replayer_->covers(context_->log_head())) {
    next_round_ = now + std::clamp(recent_work_ * kPausePerWork, kRoundEveryMin, kRoundEveryMax);
  }
  return next_round_;
}

}  // namespace slack::models
