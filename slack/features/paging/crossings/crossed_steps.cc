#include "slack/features/paging/crossings/crossed_steps.h"

#include "slack/base/text/comma_list.h"
#include "slack/domain/alert/history_text.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/overrides.h"
#include "slack/features/paging/pages/step_people.h"
#include "slack/features/paging/pages/steps.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::paging {
namespace {

// Returns the overrides that had put someone on call by then whom the page has left out.
Decisions overrides_missed_by(const Page& page, FeatureContext& context, OnCallSetup& setup) {
  const crdt::WallTime at = page.steps.back().at;
  const Policy policy = policy_of(page, setup);
  std::set<std::string> left_out = untried_people(page, policy, setup, at);
  Decisions missed;
  for (const PolicyStep& step : policy.steps) {
    for (const std::string& schedule : step.schedules) {
      if (left_out.empty()) return missed;
      const auto all =
          context.inspect(documents::kSchedule.key(schedule),
                          [](const crdt::Document& one) { return read_decisions(one); });
      for (const Decision& one : all ? *all : Decisions()) {
        const auto shift = unpack<ShiftDecision>(one.detail);
        if (one.at < at && shift.start <= at && at < shift.end && left_out.erase(shift.person) > 0)
          missed.push_back(one);
      }
    }
  }
  return missed;
}

std::string crossed_page_name(const Page& page, bool is_public) {
  if (!page.alerts.first.empty())
    return is_public ? page.alerts.first.front().name : "A private alert";
  if (!is_public) return "A page in a private incident";
  return "The page by " + alerts::party_text(page.start.by) +
         (page.start.text.empty() ? "" : ", " + in_quotes(page.start.text) + ',');
}

}  // namespace

std::vector<Crossing> crossed_steps(FeatureContext& context, const Home& home) {
  std::vector<Crossing> crossings;
  if (context.cluster().peers == 1) return crossings;
  const auto pages = context.inspect(home.pages_key(), &read_pages);
  if (!pages) return crossings;
  OnCallSetup setup(context);
  for (const Page& page : *pages) {
    // A step that is sent again keeps its people on purpose.
    if (!page.waiting() || page.steps.empty() || (page.earlier && page.earlier->sends_step))
      continue;
    for (const Decision& missed : overrides_missed_by(page, context, setup)) {
      const std::string person = unpack<ShiftDecision>(missed.detail).person;
      const std::string paged =
          comma_list(page.steps.back().responders(),
                     [](const std::string& one) { return EntryNames().target(one); });
      const Decision step{
          .at = page.steps.back().at,
          .by = std::string(kPagerActor),
          .text = "paged " + (paged.empty() ? "nobody" : paged),
          .id = static_cast<std::uint32_t>(crdt::request_id_of({page.id, person}).low)};
      const std::string outcome =
          crdt::concat(crossed_page_name(page, is_public_home(context, home)),
                       " is not acknowledged, and has not paged ", mention(person), ".");
      crossings.push_back({{missed, step},
                           [outcome](const Addressee&) { return outcome; },
                           console_path_of(home),
                           {person}});
    }
  }
  return crossings;
}

}  // namespace slack::paging
