#include "simulation/paging/checks.h"

#include <algorithm>

#include "simulation/paging/requests.h"

namespace simulation {
namespace {

// A request that began during a fault can end this much later, and its receipt must spread.
constexpr Duration kPagingCalmAfter = 15s;
// Covers a peer's wait after its start, and its turn.
constexpr Duration kReleasedWithin = 6s;
// A peer does not notice that a clock was set until it examines the page again.
constexpr Duration kClockNoticedWithin = 1min;

// Whether an earlier page of the incident has a later start.
bool follows_fast_clock(const PagingView& view, const StoredPage& stored) {
  return std::ranges::any_of(view.pages, [&](const StoredPage& other) {
    return other.incident == stored.incident && other.page.start.at > stored.page.start.at &&
           other.page.start.generation < stored.page.start.generation;
  });
}

}  // namespace

void PagingChecks::fail(Check check, const std::string& detail) {
  verdict_.fail({check, detail, scheduler_.now()});
}

void PagingChecks::count_once(Check check, const std::string& subject, bool excused) {
  if (!counted_.emplace(check, subject).second) return;
  excused ? coverage_.excused(check) : coverage_.ran(check);
}

void PagingChecks::attempted(const PageMessage& message, const PagingView& view, bool accepted) {
  for (const PageName& name : message.pages) {
    const std::string what = names_of({message.sender}) + " sent " + message.person + " (" +
                             message.label + ") the page " + name.page + " of " + name.incident;
    for (const StoredPage& stored : view.pages) {
      if (stored.incident != name.incident || stored.page.id != name.page) continue;
      coverage_.ran(Check::kNoPageAfterAcknowledgement);
      if (!stored.page.acknowledgements.empty()) {
        fail(Check::kNoPageAfterAcknowledgement, what);
      }
      PagingView known{{}, view.windows, {}};
      std::erase_if(known.windows, [&](const slack::oncall::Window& one) {
        return stored.page.ended_windows.contains(one.id) && ended_early_.contains(one.id);
      });
      const auto is_covered = [&](const auto& alert) {
        return known.covers(alert.second, std::max(message.time, stored.page.start.at),
                            std::max(message.time + 1s, stored.page.start.at));
      };
      if (!stored.firing.empty() && !known.windows.empty())
        coverage_.ran(Check::kNoPageDuringWindow);
      if (!stored.firing.empty() && std::ranges::all_of(stored.firing, is_covered)) {
        fail(Check::kNoPageDuringWindow, what + ", " + stored.source);
      }
    }
    if (!accepted) continue;
    const auto [first, added] =
        accepted_at_.try_emplace({name.page, message.person, message.label}, scheduler_.now());
    const bool troubled = troubled_at_ + kPagingCalmAfter > first->second;
    if (!coverage_.runs_unless(troubled, Check::kPageIsSentOnce) || added) continue;
    fail(Check::kPageIsSentOnce, what + ", which was accepted at " + to_text(first->second));
  }
}

void PagingChecks::sample(const PeerSample& sample) {
  auto& due_since = due_since_[sample.peer];
  const auto before = std::exchange(due_since, {});
  for (const StoredPage& stored : sample.view.pages) {
    if (!needs_work(sample, stored)) continue;
    const bool held = stored.page.hold && !always_due_.contains(stored.source);
    const std::pair key(stored.page.id, held);
    const Time since = due_since[key] = before.contains(key) ? before.at(key) : scheduler_.now();
    held ? check_release(sample, stored, since) : check_bound(sample, stored, since);
  }
  check_holds(sample.view);
}

// Pages that two sides of a partition began for one incident share their acknowledgements.
bool PagingChecks::is_answered(const PagingView& view, const StoredPage& stored) const {
  return std::ranges::any_of(view.pages, [&](const StoredPage& twin) {
    return answered_.contains(twin.page.id) && twin.incident == stored.incident &&
           twin.page.start.generation == stored.page.start.generation;
  });
}

bool PagingChecks::is_complete(const std::string& page) const {
  return std::ranges::all_of(kPagedPeople, [&](const char* person) {
    return std::ranges::all_of(kPagedContacts, [&](const auto& contact) {
      return accepted_at_.contains({page, person, contact.first});
    });
  });
}

// Whether the page has an alert that is outside maintenance by every clock that the peer may use.
bool PagingChecks::needs_work(const PeerSample& sample, const StoredPage& stored) const {
  if (stored.merged || is_answered(sample.view, stored)) return false;
  if (always_due_.contains(stored.source)) return true;
  const std::optional<slack::incident::PageHold>& hold = stored.page.hold;
  if (hold && sample.view.window(hold->window) == nullptr && sample.clock.low < hold->until) {
    return false;
  }
  const crdt::WallTime dated = std::max(stored.page.start.at, hold ? hold->at : crdt::WallTime());
  return std::ranges::any_of(stored.firing, [&](const auto& alert) {
    return !sample.view.covers(alert.second, std::max(sample.clock.high, dated),
                               std::max(sample.clock.low, dated));
  });
}

void PagingChecks::check_bound(const PeerSample& sample, const StoredPage& stored, Time since) {
  since = std::max(since, sample.sends_since);
  for (std::size_t step = 0; step < kPagedPeople.size(); ++step) {
    for (const auto& [label, after] : kPagedContacts) {
      const Time due = since + kPagingStepWait * step + after;
      if (accepted_at_.contains({stored.page.id, kPagedPeople.at(step), label})) continue;
      if (scheduler_.now() >= due) {
        count_once(Check::kDuePageIsSent,
                   stored.page.id + ' ' + kPagedPeople.at(step) + ' ' + label);
      }
      if (scheduler_.now() <= due + send_bound(peers_)) continue;
      fail(Check::kDuePageIsSent, std::string(kPagedPeople.at(step)) + " (" + label +
                                      ") was not paged for " + stored.source + ", although " +
                                      names_of({sample.peer}) + " could send since " +
                                      to_text(since));
    }
  }
}

void PagingChecks::check_release(const PeerSample& sample, const StoredPage& stored, Time since) {
  since = std::max(since, sample.works_since);
  if (sample.clock_set_at > Time{}) {
    since = std::max(since, sample.clock_set_at + kClockNoticedWithin);
  }
  count_once(Check::kHeldPageIsReleased, stored.page.id);
  if (scheduler_.now() <= since + kReleasedWithin) return;
  fail(Check::kHeldPageIsReleased, names_of({sample.peer}) + " still holds the page " +
                                       stored.page.id + " of " + stored.source +
                                       ", which has been due since " + to_text(since));
}

void PagingChecks::check_holds(const PagingView& view) {
  for (const StoredPage& stored : view.pages) {
    const slack::incident::Page& page = stored.page;
    const bool released = page.start.by == slack::incident::kPagerActor;
    if (released && released_pages_.insert(page.id).second)
      coverage_.reach(CoveragePoint::kPageReleased);
    if (page.hold && !held_by_.contains(page.id)) {
      coverage_.reach(page.steps.empty() ? CoveragePoint::kPageHeldAtOnce
                                         : CoveragePoint::kPageHeldMidway);
    }
    if (page.hold) held_by_[page.id].insert(stored.held_by.begin(), stored.held_by.end());
    for (const std::string& alert : stored.alerts) {
      AlertPages& pages = alerts_[alert];
      if (!released) pages.first.insert(page.id);
      if (!page.hold) continue;
      const bool fast_clock = follows_fast_clock(view, stored);
      count_once(Check::kWindowHoldsAlertOnce, page.id + ' ' + alert,
                 fast_clock || held_by_[page.id].size() > 1);
      if (fast_clock) continue;
      std::set<std::uint32_t>& held = pages.held[page.hold->window];
      if (held_by_[page.id].size() == 1) held.insert(page.start.generation);
      if (held_by_[page.id].size() > 1) held.erase(page.start.generation);
      if (held.size() <= std::max<std::size_t>(pages.first.size(), 1)) continue;
      fail(Check::kWindowHoldsAlertOnce, page.hold->window + " has held " + stored.source + " on " +
                                             std::to_string(held.size()) + " pages");
    }
  }
}

bool PagingChecks::is_paged(const PagingView& view, const std::string& source,
                            const std::string& alert) const {
  return std::ranges::any_of(view.pages, [&](const StoredPage& stored) {
    if (stored.merged || stored.source != source || !stored.firing.contains(alert)) return false;
    return is_answered(view, stored) || (!stored.page.hold && is_complete(stored.page.id));
  });
}

}  // namespace simulation
