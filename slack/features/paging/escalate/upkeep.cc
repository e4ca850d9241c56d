#include "slack/features/paging/escalate/upkeep.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/alert/history_events.h"
#include "slack/domain/incident/change/page_changes.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/features/paging/send/outboxes.h"

namespace slack::paging {
namespace {

// A provider accepts a text or a call first, and reports a failure later.
constexpr std::chrono::minutes kFailureReportedWithin{2};
// Senders could not report while the cluster was down, so they get this long after a start.
constexpr std::chrono::minutes kReportsAwaitedMax{15};
constexpr std::chrono::minutes kAnsweredTestLasts{1};

// Returns the oldest pages beyond the limit, and a third of it more. Those that can still be
// answered go last, and only beyond the default limit.
std::vector<std::string> surplus_pages(const std::vector<Page>& pages, std::size_t limit,
                                       crdt::WallTime now) {
  std::vector<std::string> surplus;
  for (const bool takes_open : {false, true}) {
    if (takes_open) limit = alerts::PageLimits().per_document;
    if (pages.size() - surplus.size() <= limit) break;
    for (const Page& page : pages) {
      const bool is_open = page.waiting() || page.is_snoozed(now);
      if (page.has_alerts && !page.escalating() && is_open == takes_open &&
          pages.size() - surplus.size() > limit - limit / 3)
        surplus.push_back(page.id);
    }
  }
  return surplus;
}

// Returns zero if that is too long ago to be known.
crdt::WallTime first_reached_at(const alerts::AlertRecord& record) {
  for (const alerts::PageEntry& entry : record.pages) {
    const alerts::Progress* page = entry.progress();
    if (page != nullptr && !page->reached.empty() && record.is_this_firing(entry.version))
      return page->reached_at;
  }
  return {};
}

}  // namespace

std::optional<crdt::WallTime> closes_at(const WatchedAlert& alert,
                                        const alerts::Assessment& assessment) {
  // No monitor will resolve a test.
  if (alert.record.current().actor == kTestAlertActor && assessment.answer &&
      !assessment.answer->mutes())
    return assessment.answer->at + kAnsweredTestLasts;
  const std::optional<std::chrono::seconds>& close_after = alert.routing.value().close_after;
  if (!close_after) return std::nullopt;
  const bool is_unheard = alert.routing.value().rings() && !assessment.is_heard_of &&
                          (!alert.record.omission || alert.record.omission->is_hasty()) &&
                          !crdt::injected(crdt::Bug::kUnheardAlertClosed);
  if (is_unheard || alert.record.is_heartbeat()) return std::nullopt;
  crdt::WallTime since = alert.record.reported();
  const bool is_held_back = assessment.attention == alerts::Attention::kMuted &&
                            assessment.silence && assessment.silence->until;
  for (const alerts::KeptPage& kept : assessment.kept) {
    if (kept.progress && kept.progress->is_running())
      since = std::max(since, kept.progress->started_at);
  }
  if (is_held_back || !assessment.needs.empty()) return std::nullopt;
  const crdt::WallTime heard_at =
      alert.routing.value().rings() ? first_reached_at(alert.record) : crdt::WallTime();
  return std::max(since + *close_after,
                  heard_at + std::min<std::chrono::seconds>(*close_after, kFailureReportedWithin));
}

void close_silent_alerts(FeatureContext& context, const std::vector<WatchedAlert*>& silent,
                         crdt::Instant::duration running_for) {
  const crdt::WallTime now = context.cluster_time();
  for (const WatchedAlert* alert : silent) {
    if (running_for < kReportsAwaitedMax && alert->record.reported() + running_for < now) continue;
    context.update(alert->record.key, now, [&](crdt::Edit& edit) {
      write_end(edit, alert->record, std::string(kPagerActor), now);
    });
    alerts::note_end(context, alert->record.key);
  }
}

std::optional<crdt::WallTime> remove_old_pages(FeatureContext& context,
                                               const alerts::IncidentFacts& home,
                                               const PageUses& uses, std::chrono::seconds keep) {
  const crdt::WallTime now = context.cluster_time();
  const bool is_owner = context.owns(kPagingOwnerKey);
  std::vector<std::string> removed;
  if (is_owner)
    removed =
        surplus_pages(home.pages, context.settings().of<alerts::PageLimits>().per_document, now);
  std::optional<crdt::WallTime> next;
  for (const Page& page : home.pages) {
    if (home.id.is_service() && !page.waiting() && !uses.contains(page.id) &&
        !std::ranges::contains(removed, page.id) && !page.is_snoozed(now)) {
      const auto left = page.stopped_at.value_or(page.start.at) + keep - context.expiry_time();
      if (left <= left.zero()) {
        if (is_owner) removed.push_back(page.id);
        continue;
      }
      // expiry_time() can be far behind, and can advance at any time.
      const crdt::WallTime due =
          now + std::clamp<crdt::WallTime::duration>(left, std::chrono::seconds(1), keep);
      next = std::min(next.value_or(due), due);
    }
  }
  if (removed.empty()) return next;
  context.update(home.id.pages_key(), now, [&](crdt::Edit& edit) {
    for (const std::string& page : removed) remove_page(edit, page);
  });
  return next;
}

}  // namespace slack::paging
