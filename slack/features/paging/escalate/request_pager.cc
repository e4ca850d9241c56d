#include "slack/features/paging/escalate/request_pager.h"

#include <algorithm>

#include "slack/domain/incident/change/page_changes.h"
#include "slack/features/paging/pages/steps.h"
#include "slack/runtime/feature/packed.h"

namespace slack::paging {
namespace {

// Reopening an incident within this time continues its requests.
constexpr std::chrono::minutes kReopenWithin{30};

crdt::WallTime last_step_at(const Page& page) {
  return page.steps.empty() ? page.start.at : page.steps.back().at;
}

alerts::RequestPages round_among(alerts::RequestPages pages, const alerts::Assessment& now) {
  std::erase_if(pages, [&](const Page* page) {
    return std::ranges::none_of(now.kept, [&](const alerts::KeptPage& kept) {
      return kept.id == page->id && kept.use == alerts::KeptPage::Use::kSteps;
    });
  });
  return pages;
}

}  // namespace

RequestPager::Plan RequestPager::plan(alerts::Moment& moment, const Home& home,
                                      std::optional<crdt::WallTime> closed_at) {
  Plan plan;
  for (const alerts::RequestPages& pages :
       alerts::requests_among(moment.incident(home.name()).pages)) {
    const alerts::Assessment now =
        alerts::assess_request(moment, home, pages).value_or(alerts::Assessment());
    const std::size_t planned = plan.changes.size();
    if (closed_at) {
      plan_end(plan, home, pages, now, *closed_at);
      continue;
    }
    plan_stops(plan, home, pages, now);
    for (const alerts::PageNeed& need : now.needs) {
      plan.changes.emplace_back(
          [=, this] { start(home, pages.front()->start, pages.size(), need); });
    }
    const alerts::RequestPages round = round_among(pages, now);
    const Newcomers newcomers = newcomers_to(round, moment.setup());
    if (now.needs.empty() && !newcomers.empty()) {
      plan.changes.emplace_back(
          [=, this, &moment] { add_newcomers(store_, home, newcomers, moment.setup()); });
    }
    if (now.changes_at) plan.look_again_at.insert(*now.changes_at);
    if (!round.empty()) plan.look_again_at.insert(moment.around().now + moment.setup().valid_for());
    if (plan.changes.size() > planned)
      plan.as_of = std::min(
          plan.as_of, std::max(last_step_at(*pages.back()), now.answer.value_or(Answer()).at));
  }
  return plan;
}

// A page that has run out stays open, so that a late answer to it still counts.
void RequestPager::plan_stops(Plan& plan, const Home& home, const alerts::RequestPages& pages,
                              const alerts::Assessment& now) {
  const bool is_settled = now.answer || now.state != alerts::AlertState::kFiring;
  const std::string by = now.answer && !now.answer->mutes() ? now.answer->by : "";
  for (const Page* page : pages) {
    if (!page->waiting() || !(is_settled || page->escalating()) ||
        std::ranges::contains(now.kept, page->id, &alerts::KeptPage::id))
      continue;
    plan.changes.emplace_back([=, this] {
      store_.change(home, page_path(page->id, "stopped"), kPagerActor,
                    [&](Draft& draft) { stop_page(draft, *page, by); });
    });
  }
}

// An answer whose end would page again is replaced by a cancellation.
void RequestPager::plan_end(Plan& plan, const Home& home, const alerts::RequestPages& pages,
                            const alerts::Assessment& now, crdt::WallTime closed_at) {
  // The other side of a partition has gone on with the page, and may bring the incident back.
  const crdt::WallTime ends_at = std::max(closed_at, last_step_at(*pages.back())) + kReopenWithin;
  const crdt::WallTime time = store_.context().cluster_time();
  crdt::WallTime at = time;
  for (const Page* page : pages)
    at = std::max(at, page->latest_answer().value_or(Answer()).at + alerts::kTick);
  for (const Page* page : pages) {
    const bool is_open = !page->stopped_at && page->acknowledgements.empty();
    const bool cancels = page == pages.back() && !is_open && (now.until || !now.needs.empty());
    if (!is_open && !cancels) continue;
    if (time < ends_at) {
      plan.look_again_at.insert(ends_at);
      return;
    }
    plan.as_of = std::min(plan.as_of, ends_at);
    plan.changes.emplace_back([=, this] {
      const std::string path = page_path(page->id, cancels ? "answer" : "stopped");
      store_.change(home, path + pack(page->latest_answer()), kPagerActor, [&](Draft& draft) {
        if (!cancels) return stop_page(draft, *page);
        draft.edit().write(path, pack(Answer{Answer::Kind::kCancel, at, std::string(kPagerActor)}));
      });
    });
  }
}

// Peers that act on the same state start the same page.
void RequestPager::start(const Home& home, const PageStart& first, std::size_t number,
                         const alerts::PageNeed& need) {
  PageStart start = start_for(need, first.text);
  start.by = first.by;
  start.is_by_command = first.is_by_command;
  start.request = first.request;
  start.requested = first.requested;
  start.follows = need.follows;
  start.next_step = need.next_step;
  const std::string cause = first.request + pack(number) + pack(need.follows);
  const PageRef ref{home, page_id(home, PageStore::request_of(home, cause), need.target)};
  store_.change(home, cause, kPagerActor, [&](Draft& draft) {
    start_page(draft, start, [&](const Page& page) {
      return page.has_alerts || page.start.request == first.request;
    });
    if (draft.changed()) prepare_page(draft, ref.page, {}, need);
  });
  OnCallSetup setup(store_.context());
  begin_page(store_, ref, std::nullopt, setup);
}

}  // namespace slack::paging
