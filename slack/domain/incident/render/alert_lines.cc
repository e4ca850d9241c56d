#include "slack/domain/incident/render/alert_lines.h"

#include <algorithm>
#include <set>

#include "slack/domain/incident/change/answer_changes.h"
#include "slack/domain/incident/model/firing_alerts.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/render/reply.h"

namespace slack::incident {
namespace {

constexpr std::size_t kPagedNamesMax = 8;

std::string firing_phrase(const FiringAlerts& firing) {
  return count_of(firing.count, "alert") + (firing.count == 1 ? " is" : " are") +
         " still firing: " + listed_some(firing.names, firing.count);
}

// A storm's incident has the alerts of other teams, and can have private ones.
std::string effect_of_resolving(const Draft& draft, const std::vector<Page>& pages) {
  if (!is_storm_summary(draft.document()))
    return "Resolving the incident stops the paging, until the monitor reports an alert again.";
  PageList others;
  for (const Page& page : pages) {
    if (page.has_alerts && is_ringing(page) &&
        (page.alerts.has_hidden || !has_gone_to(page, draft.actor())))
      others.push_back(&page);
  }
  std::string effect = "Resolving a storm closes the alerts that are answered or have paged you.";
  if (others.empty()) return effect;
  return effect + ' ' + paging_goes_on(draft.situation().entries, targets_of(others));
}

std::vector<Offer> offers_to_acknowledge(const Draft& draft, const std::vector<Page>& pages) {
  PageList waiting;
  for (const Page& page : pages) {
    if (!page.awaits_answer()) continue;
    if (has_gone_to(page, draft.actor())) return {offer_command("Only acknowledge", "ack")};
    waiting.push_back(&page);
  }
  return offers_for_pages(draft, pages, Acknowledge{}, waiting);
}

}  // namespace

std::string firing_line(const crdt::Document& document) {
  const FiringAlerts firing = read_firing_alerts(document);
  if (firing.count == 0) return "";
  std::string line = "🔔 " + firing_phrase(firing);
  if (firing.unattended == 0) return line;
  return line + "\n⚠️ *Nobody has answered for " + count_of(firing.unattended, "alert") +
         ", which " + (firing.unattended == 1 ? "is" : "are") + " unattended.*";
}

std::string paging_line(const crdt::Document& document) {
  std::set<std::string> people;
  for (const Page& page : read_pages(document)) {
    if (!page.escalating()) continue;
    for (std::string& user : page.people()) people.insert(std::move(user));
  }
  std::vector<std::string> names;
  for (const std::string& user : people) {
    if (names.size() < kPagedNamesMax) names.push_back(mention(user));
  }
  return names.empty() ? "" : "📟 Paging " + listed_some(names, people.size());
}

Offer offer_to_page(std::string_view service) {
  return service.empty()
             ? offer_command("Page someone", "page")
             : offer_command(crdt::concat("Page ", service), crdt::concat("page ", service));
}

std::optional<Question> question_before_resolving(const Draft& draft, const std::string& command) {
  const FiringAlerts firing = read_firing_alerts(draft.document());
  if (firing.count == 0) return std::nullopt;
  Offer resolve{"Resolve anyway", {.action = RunText{command}, .is_confirmed = true}};
  if (!fits_into_reply(resolve)) resolve.press.action = RunText{"resolve"};
  const std::vector<Page> pages = read_pages(draft.document());
  Question question{crdt::concat(firing_phrase(firing), ". ", effect_of_resolving(draft, pages),
                                 " Resolve it anyway?"),
                    {resolve}};
  question.offers.insert_range(question.offers.begin(), offers_to_acknowledge(draft, pages));
  return question;
}

}  // namespace slack::incident
