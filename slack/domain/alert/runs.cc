#include "slack/domain/alert/runs.h"

#include <algorithm>
#include <tuple>

#include "crdt/base/injected_bugs.h"

namespace slack::alerts {
namespace {

template <typename Predicate>
const PageRun* latest_of(const PageRuns& runs, Predicate counts) {
  const auto order = [](const PageRun& run) {
    return std::tuple(run.entry->number, run.goes_on(), std::string_view(run.entry->page));
  };
  const PageRun* latest = nullptr;
  for (const PageRun& run : runs) {
    if (!counts(run)) continue;
    if (latest == nullptr || order(*latest) < order(run)) latest = &run;
  }
  return latest;
}

}  // namespace

// If a missing page replaced a running one, peers that lag would keep replacing each other's pages,
// and none would reach its last step.
const PageRun* latest_run(const PageRuns& runs, bool fallback) {
  const PageRun* known = latest_of(runs, [&](const PageRun& run) {
    return run.entry->is_fallback == fallback && (run.page != nullptr || run.entry->voids_answers);
  });
  if (known != nullptr && known->goes_on() && !known->page->hold) return known;
  return latest_of(runs, [&](const PageRun& run) { return run.entry->is_fallback == fallback; });
}

bool AlertRuns::is_current(const AlertVersion& version) const {
  const bool was_closed = standing_.revived_after && record_.revival &&
                          version.reported < record_.revival->version.reported;
  return !was_closed && !(version.is_quiet && routing_.is_urgent) &&
         covers(version, record_, routing_.severity, around_.config.settings);
}

crdt::WallTime last_answered_at(const AlertRecord& record) {
  crdt::WallTime latest = record.answer ? record.answer->given.at : crdt::WallTime();
  for (const PageEntry& entry : record.pages) latest = std::max(latest, entry.answered_at);
  return latest;
}

AlertRuns::AlertRuns(const AlertRecord& record, const Routing& routing, const Standing& standing,
                     const Surroundings& around)
    : record_(record), routing_(routing), standing_(standing), around_(around) {
  const IncidentFacts& home = around_.incidents(record_.current().incident);
  for (const PageEntry& entry : record_.pages) {
    const IncidentFacts& incident = around_.incidents(entry.incident);
    const PageRun run{&entry, incident.find_page(entry.page), incident.id != home.id};
    (is_current(entry.version) ? runs_ : earlier_runs_).push_back(run);
  }
}

PageRuns AlertRuns::runs_for(const std::string& policy) const {
  const bool has_own = std::ranges::any_of(runs_, [&](const PageRun& run) {
    return run.entry->policy == policy && !run.entry->is_fallback;
  });
  PageRuns runs = runs_;
  std::erase_if(runs, [&](const PageRun& run) {
    if (run.entry->policy == policy) return false;
    if (has_own || run.page == nullptr || routing_.policies.contains(run.entry->policy))
      return true;
    const bool pages = run.escalates() && !run.entry->is_fallback && !run.page->people().empty();
    return !pages && run.page->acknowledgements.empty() && !run.page->other_answer;
  });
  return runs;
}

std::optional<AlertAnswer> AlertRuns::latest_answer(const PageRuns& runs) const {
  const PageEntry* voider = nullptr;
  for (const PageRun& run : runs) {
    if (run.entry->voids_answers) voider = run.entry;
  }
  std::optional<AlertAnswer> latest;
  const auto add = [&](const std::optional<Answer>& given, std::uint32_t number, const Page* page) {
    if (!given || (latest && given->at < latest->given.at)) return;
    if (voider == nullptr || number >= voider->number ||
        (voider->answered_at != crdt::WallTime() && given->at > voider->answered_at)) {
      latest = {*given, page};
    }
  };
  if (const auto& own = record_.answer; own && is_current(own->version))
    add(own->given, own->number, nullptr);
  for (const PageRun& run : runs) {
    if (run.page != nullptr) add(run.page->latest_answer(), run.entry->number, run.page);
  }
  if (crdt::injected(crdt::Bug::kAnswerCoversLaterAlerts)) {
    for (const Page& page : around_.incidents(record_.current().incident).pages)
      add(page.latest_answer(), UINT32_MAX, &page);
  }
  return latest;
}

std::optional<AlertAnswer> AlertRuns::earlier_snooze(const std::string& policy) const {
  if (crdt::injected(crdt::Bug::kSnoozeEndsWithFlap)) return std::nullopt;
  std::optional<AlertAnswer> latest;
  const auto add = [&](const std::optional<Answer>& given, const AlertVersion& version) {
    if (version.is_quiet && routing_.is_urgent) return;
    if (given && (!latest || latest->given.at < given->at) &&
        (covers_severity(version.severity, routing_.severity, around_.config.settings) ||
         crdt::injected(crdt::Bug::kSnoozeCoversHigherSeverity))) {
      latest = {*given};
    }
  };
  if (record_.answer) add(record_.answer->given, record_.answer->version);
  for (const PageRun& run : earlier_runs_) {
    // An acknowledgement of that firing's page leaves the snooze in force for this one.
    if (run.page != nullptr && run.entry->policy == policy)
      add(run.page->other_answer, run.entry->version);
  }
  return latest && latest->given.mutes() ? latest : std::nullopt;
}

const Page* AlertRuns::unanswered_firing(const std::string& policy) const {
  PageRuns runs = earlier_runs_;
  std::erase_if(runs, [&](const PageRun& run) { return run.entry->policy != policy; });
  const PageRun* last = latest_run(runs, false);
  if (last == nullptr || last->page == nullptr || last->entry->version.reported > record_.end.at)
    return nullptr;
  const Page& page = *last->page;
  const bool is_unanswered = page.acknowledgements.empty() && !page.other_answer;
  const bool was_running = !page.exhausted && !page.hold && !page.alerts.is_handover;
  return is_unanswered && was_running && !page.alerts.is_quiet ? &page : nullptr;
}

}  // namespace slack::alerts
