#include "slack/domain/alert/requests.h"

#include <algorithm>
#include <map>
#include <string_view>

#include "crdt/base/injected_bugs.h"
#include "slack/base/ids/person_id.h"

namespace slack::alerts {
namespace {

AlertRecord record_of_request(const Home& home, const RequestPages& pages) {
  const PageStart& first = pages.front()->start;
  AlertRecord record{first.request};
  record.listings.push_back({.start = first.at,
                             .group = "",
                             .incident = home.name(),
                             .actor = first.by,
                             .triggered = first.at,
                             .severity = "",
                             .pattern = {.is_from_start = true, .source = SourceKind::kEvents}});
  for (const Page* page : pages) {
    record.pages.push_back({.page = page->id,
                            .incident = home.name(),
                            .policy = first.requested,
                            .version = {first.at},
                            .number = record.next_number(),
                            .is_fallback = page->alerts.is_fallback,
                            .follows = page->start.follows,
                            .handed_to = page->alerts.is_handover ? page->start.target : "",
                            .next_step = page->start.next_step});
  }
  return record;
}

}  // namespace

std::vector<RequestPages> requests_among(const std::vector<Page>& pages) {
  std::vector<RequestPages> requests;
  std::map<std::string_view, std::size_t> positions;
  for (const Page& page : pages) {
    if (page.has_alerts) continue;
    const auto [position, added] = positions.try_emplace(page.start.request, requests.size());
    if (added) requests.emplace_back();
    requests[position->second].push_back(&page);
  }
  return requests;
}

std::string fallback_of_request(const PageStart& start, oncall::OnCallSetup& setup) {
  const std::string& target = start.requested;
  std::string fallback = setup.safeguards().fallback_target();
  const auto service =
      setup.policy(target) || setup.schedule(target) ? std::nullopt : setup.service(target);
  const bool is_named = fallback == (service ? service->policy : target);
  const bool has_none =
      PersonId(target).is_person() || crdt::injected(crdt::Bug::kPersonsPageHasNoFallback);
  return is_named || has_none ? "" : fallback;
}

std::optional<Assessment> assess_request(Moment& moment, const Home& home,
                                         const RequestPages& pages) {
  const PageStart& first = pages.front()->start;
  AlertRecord record = record_of_request(home, pages);
  moment.collect(record);
  const RecordedAnswer* answer = record.latest_answer();
  const bool is_answered = answer != nullptr && answer->given.at > pages.back()->start.follows;
  const auto is_stopped = [](const Page* page) { return !page->waiting(); };
  if (is_answered ? answer->given.kind == Answer::Kind::kCancel
                  : pages.back()->stopped_at && std::ranges::all_of(pages, is_stopped))
    return std::nullopt;
  record.closure.reset();
  return assess(record,
                {.policies = {first.requested},
                 .fallback = fallback_of_request(first, moment.setup()),
                 .is_request = true,
                 .sender = first.sender()},
                moment.around());
}

}  // namespace slack::alerts
