#include "node/replica/retention.h"

#include <algorithm>
#include <iterator>

#include "crdt/base/request_id.h"
#include "crdt/document/edit.h"
#include "crdt/types/idempotency.h"
#include "node/state/retention.h"
#include "slack/features.h"

namespace node {

using namespace std::chrono_literals;

// No correct peer purges what Slack may still retry. Without recent Slack timestamps the limit is
// the local clock plus a day, because refusing a correct peer's cutoff closes the link to it.
void Retention::limit_cutoff(const crdt::Now& now) {
  constexpr std::chrono::hours kDay{24};
  const auto timestamp = slack_time(core_.slack_clock, now);
  const crdt::WallTime time = timestamp.value_or(now.wall + kDay);
  // An operator purges one document up to the present, so its cutoff may be ahead of this clock.
  core_.peer->limit_retention_cutoff(
      {.before = time - core_.config.retention.purge_age_min, .of = time + kDay});
}

std::chrono::seconds Retention::period() const {
  const auto days = core_.shared_settings.current()->retention_days();
  return std::max<std::chrono::seconds>(core_.config.retention.keep, 24h * days.value_or(0));
}

void Retention::tick(const crdt::Now& now) {
  if (!core_.peer || now.steady < check_at_) return;
  check_at_ = now.steady + core_.config.retention.check_interval;
  limit_cutoff(now);
  repeat_purges(now);
  core_.adopt_shared_settings();  // They may have arrived in this batch.
  if (!core_.shared_settings.current()->retention_days()) return;
  // Uses the longest period of any peer, so that one wrong configuration cannot purge data.
  const std::chrono::seconds keep =
      std::max<std::chrono::seconds>(period(), 24h * core_.peer->keep_days_max());
  const crdt::WallTime before = core_.expiry_time - keep;
  const auto oldest = core_.repository.scrub().oldest_record();
  const bool due = oldest && *oldest < before &&
                   core_.repository.cutoff().before() + core_.config.retention.step <= before;
  std::vector<std::string> unconfirmed =
      due ? core_.peer->unconfirmed_peers(replication_check_) : std::vector<std::string>();
  std::sort(unconfirmed.begin(), unconfirmed.end());
  // Reports only peers that were unconfirmed at two checks in a row, to ignore brief lag.
  waits_for_.clear();
  std::set_intersection(unconfirmed.begin(), unconfirmed.end(), unconfirmed_.begin(),
                        unconfirmed_.end(), std::back_inserter(waits_for_));
  unconfirmed_ = std::move(unconfirmed);
  if (!due || !unconfirmed_.empty()) return;
  replication_check_ = {};
  // Each key has one owner among the live peers, and only that peer moves the cutoff.
  if (core_.is_current() && core_.peer->owns(crdt::kCutoffKey)) move_cutoff(now, before, keep);
}

// Purges data that arrived after its channel was purged, from an absent peer or a concurrent write.
void Retention::repeat_purges(const crdt::Now& now) {
  constexpr int kPurgesMax = 8;  // Per check. Each purge may write a document.
  if (!core_.is_current()) return;
  int checked = 0;
  const auto& documents = core_.repository.cutoff().documents();
  // Resumes after the last document checked, so that one which keeps failing cannot starve the
  // others.
  auto next = documents.upper_bound(last_checked_key_);
  for (std::size_t seen = 0; seen < documents.size() && checked < kPurgesMax; ++seen) {
    if (next == documents.end()) next = documents.begin();
    const auto& [key, before] = *next++;
    // An error means that the document is corrupt, and row 0 that it does not exist.
    const auto touched = core_.repository.last_touched(key);
    if (!touched || *touched == 0 || purged_at_row_[key] == *touched || !core_.peer->owns(key))
      continue;
    ++checked;
    last_checked_key_ = key;
    if (!purge(now, key, before)) continue;
    if (const auto last = core_.repository.last_touched(key)) purged_at_row_[key] = *last;
  }
}

bool Retention::update(const crdt::Now& now, const std::string& key, const crdt::RequestId& id,
                       const std::function<void(crdt::Edit&)>& write) {
  const auto document = core_.repository.document(key);
  if (!document) return false;
  crdt::Edit edit(**document, core_.self, {id, /*author=*/""},
                  {now.wall.time_since_epoch().count()}, core_.repository.previous_version(key));
  write(edit);
  if (edit.empty()) return true;
  const auto outcome = core_.commit({{{key, edit.finish()}}, {}});
  return outcome && outcome->seq != 0;  // A refused change has no log row.
}

// Returns whether nothing is left to purge in the document.
bool Retention::purge(const crdt::Now& now, const std::string& key, crdt::WallTime before) {
  const auto id = crdt::request_id_of({"purge", key, std::to_string(core_.repository.head())});
  std::size_t markers_left = 0;
  const bool stored = update(now, key, id, [&](crdt::Edit& edit) {
    if (const auto* rule = slack::app_hooks().purge_rule(key)) rule->purge(edit, before);
    markers_left = crdt::expire_all_markers(edit, {core_.expiry_time.time_since_epoch().count()});
  });
  return stored && markers_left == 0;
}

void Retention::move_cutoff(const crdt::Now& now, crdt::WallTime before,
                            std::chrono::seconds keep) {
  // "horizon" is the stored name of this request.
  const auto id =
      crdt::request_id_of({"horizon", std::to_string(before.time_since_epoch().count())});
  const auto move = [before](crdt::Edit& edit) { crdt::advance_cutoff(edit, before); };
  if (!update(now, std::string(crdt::kCutoffKey), id, move)) return;
  core_.note(Level::kInfo, {},
             "purged events and replies older than " +
                 std::to_string(keep / std::chrono::hours(24)) +
                 " days; every peer had received them");
}

RetentionStatus Retention::status() const {
  const crdt::RetentionCutoff& cutoff = core_.repository.cutoff();
  return {period(), cutoff.before(), cutoff.documents().size(),
          core_.repository.scrub().oldest_record(), waits_for_};
}

}  // namespace node
