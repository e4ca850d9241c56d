// The part of AlertPager that starts a page for each batch of alerts, and rings newcomers.
#include <algorithm>
#include <set>
#include <string>

#include "slack/domain/incident/change/page_changes.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/features/paging/escalate/alert_pager.h"
#include "slack/features/paging/pages/page_history.h"
#include "slack/features/paging/pages/page_text.h"
#include "slack/features/paging/pages/steps.h"

namespace slack::paging {
namespace {

// In a storm, alerts collect for this long per escalating page, and then share the next one.
constexpr std::chrono::milliseconds kPausePerPage{100};
constexpr std::chrono::milliseconds kPagePauseMax{5000};
constexpr std::size_t kAlertsNamedInPage = 10;

}  // namespace

void AlertPager::start_pages(const alerts::IncidentFacts& incident, const Survey& survey,
                             OnCallSetup& setup) {
  Memory& memory = queue_.at(incident.id);
  if (!incident.pages.empty() && incident.pages.back().id != memory.newest_page) {
    memory.newest_page = incident.pages.back().id;
    memory.newest_page_seen_at = context_.now().steady;
  }
  const Turns::Wait turn = turns_.wait(2 * kRestPerAlert * survey.firing.count);
  std::ptrdiff_t urgent_pages = 0;
  std::ptrdiff_t quiet_pages = 0;
  for (const Page& page : incident.pages) {
    if (page.escalating() && survey.kept.contains(page.id))
      ++(page.alerts.is_quiet ? quiet_pages : urgent_pages);
  }
  for (const auto& [key, batch] : survey.batches) {
    const std::ptrdiff_t running = urgent_pages + (batch.need.is_quiet ? quiet_pages : 0);
    const crdt::Instant paused_until =
        memory.newest_page_seen_at + std::min(kPausePerPage * running, kPagePauseMax);
    const crdt::Instant due =
        batch.since + (batch.need.is_doubtful ? alerts::kDoubtWait : Turns::Wait());
    if (!queue_.reached(incident.id, std::max(due, paused_until) + turn)) continue;
    start_page_for(incident.id, batch, survey, setup);
    queue_.wait_until(incident.id, context_.now().steady + work::kPollEvery);
  }
}

void AlertPager::ring_newcomers(const alerts::IncidentFacts& incident, const Survey& survey,
                                OnCallSetup& setup) {
  std::set<std::vector<std::string>> seen;
  Newcomers newcomers;
  for (const AssessedAlert& one : survey.assessed) {
    if (!one.assessment.needs.empty()) continue;
    std::map<std::string_view, std::vector<std::string>> ids;  // By policy.
    for (const alerts::KeptPage& kept : one.assessment.kept) {
      if (kept.use == alerts::KeptPage::Use::kSteps && !kept.hold)
        ids[kept.policy].push_back(kept.id);
    }
    for (const auto& [policy, round] : ids) {
      if (!seen.insert(round).second) continue;
      std::vector<const Page*> pages;
      for (const std::string& id : round) {
        if (const Page* page = incident.find_page(id)) pages.push_back(page);
      }
      newcomers.append_range(newcomers_to(pages, setup));
    }
  }
  auto& since = queue_.at(incident.id).has_newcomer_since;
  if (has_been_due(incident.id, !newcomers.empty(), since, turns_.wait()))
    add_newcomers(store_, incident.id, newcomers, setup);
}

// The alerts name the page before it exists. A peer that had only the page would stop it.
bool AlertPager::name_page_in_records(const PageRef& ref, const Batch& batch) {
  const alerts::PageNeed& need = batch.need;
  for (std::size_t i = 0; i < batch.alerts.size(); ++i) {
    alerts::AlertRecord& record = batch.alerts[i]->record;
    const alerts::PageEntry entry{.page = ref.page,
                                  .incident = ref.incident.name(),
                                  .policy = need.policy,
                                  .version = version_of(record, batch.alerts[i]->routing.value()),
                                  .number = record.next_number(),
                                  .is_fallback = need.is_fallback,
                                  .follows = batch.follows[i],
                                  .handed_to = need.is_handover ? need.target : "",
                                  .next_step = need.next_step,
                                  .continues_move = need.earlier && need.earlier->sends_step,
                                  .rerouted_at = std::max(need.rerouted_at, record.rerouted_at())};
    if (!context_.update(record.key, context_.cluster_time(), [&](crdt::Edit& edit) {
          write_page_entry(edit, record, entry, context_.settings().of<alerts::PageLimits>());
        })) {
      return false;
    }
    record.pages.push_back(entry);
    if (need.rerouted_at != crdt::WallTime())
      batch.alerts[i]->routing = routing_of(record, *watch_.config());
  }
  return true;
}

void AlertPager::start_page_for(const Home& id, const Batch& batch, const Survey& survey,
                                OnCallSetup& setup) {
  const alerts::PageNeed& need = batch.need;
  std::string cause = "page " + need.target + ' ' + need.policy;
  // Two peers can have different answers, which ask for different steps.
  if (need.follows != crdt::WallTime()) cause += pack(need.follows);
  for (const WatchedAlert* alert : batch.alerts) {
    const alerts::AlertRecord& record = alert->record;
    // The starts tell the firings apart whose record has expired in between.
    cause += record.key + pack(record.end.at) + pack(record.current().sent_start) +
             pack(record.current().start) + pack(record.next_number()) +
             alert->routing.value().severity;
    if (const crdt::WallTime anew = record.pattern().failed_anew; anew != crdt::WallTime())
      cause += pack(anew);
  }
  const PageRef ref{id, page_id(id, PageStore::request_of(id, cause), need.target)};
  const alerts::AlertRecord& first = batch.alerts.front()->record;
  PageAlerts named{.count = static_cast<std::uint32_t>(batch.alerts.size()), .rooms = batch.rooms};
  if (!name_page_in_records(ref, batch)) return;
  named.is_back = std::ranges::all_of(
      batch.alerts, [&](const WatchedAlert* alert) { return is_back(context_, alert->record); });
  const PageText words = text_of_alerts(watch_, batch.alerts, batch.alerts.size(), true);
  for (const WatchedAlert* alert : batch.alerts) {
    const alerts::AlertRecord& record = alert->record;
    named.has_hidden |= record.is_hidden();
    if (named.first.size() < kAlertsNamedInPage)
      named.first.push_back({alerts::alert_id(record.key), words.headline.names[named.first.size()],
                             record.reported()});
  }
  PageStart start = start_for(need, words.text);
  start.requested = need.policy;
  // The sender pages for each new firing and severity, and Muster repeats that.
  const bool is_first = std::ranges::count_if(first.pages, [&](const alerts::PageEntry& entry) {
                          return entry.policy == need.policy &&
                                 entry.version.reported > first.end.at &&
                                 entry.version.severity == first.pages.back().version.severity;
                        }) == 1;
  const std::string actor(is_first && !need.is_fallback ? first.current().actor : kPagerActor);
  store_.change(id, cause, actor, [&](Draft& draft) {
    start_page(draft, start, [&](const Page& page) { return survey.uses.contains(page.id); });
    if (draft.changed()) prepare_page(draft, ref.page, named, need);
  });
  for (const WatchedAlert* alert : batch.alerts)
    note_page_start(context_, alert->record, need, named);
  begin_page(store_, ref, need.hold, setup);
}

}  // namespace slack::paging
