#include "slack/features/paging/front/page_facts.h"

#include <algorithm>

#include "slack/base/markup/markup.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/alert/incident_facts.h"
#include "slack/domain/alert/record.h"
#include "slack/domain/alert/wording.h"
#include "slack/domain/incident/change/answer_changes.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/features/paging/work/steps.h"

namespace slack::paging {
namespace {

constexpr std::size_t kBriefedCharsMax = 200;  // The buttons must stay on a phone's first screen.

std::string rough_duration(crdt::WallClock::duration length) {
  return length < std::chrono::minutes(1)
             ? "less than a minute"
             : duration_text(std::chrono::floor<std::chrono::minutes>(length));
}

void add_alert(PageBriefing& briefing, const alerts::Alert& alert, std::size_t count) {
  const auto add = [&](const char* label, const std::string& text, const std::string& url = {}) {
    if (!text.empty())
      briefing.facts.push_back({label, shorten(text, kBriefedCharsMax, 4 * kBriefedCharsMax), url});
  };
  const std::string summary(label_value(alert.annotations, "summary"));
  const std::string description(label_value(alert.annotations, "description"));
  add("What", summary.empty() ? description : summary);
  std::vector<std::string_view> places;
  for (const char* label :
       {"service", "instance", "pod", "node", "host", "namespace", "cluster", "env"}) {
    if (!label_value(alert.labels, label).empty())
      places.push_back(label_value(alert.labels, label));
  }
  add("Where", comma_list(places));
  if (count > 1) add("With", count_of(count - 1, "other alert"));
  const auto runbook = std::ranges::find(alert.links, "Runbook", &alerts::AlertLink::label);
  if (runbook != alert.links.end()) add("Runbook", "Open the runbook", runbook->url);
  const std::string text =
      to_named_lines(alerts::alert_text(alert, "operator"), [](std::string_view) { return ""; });
  briefing.details = text.substr(std::min(text.find('\n'), text.size() - 1) + 1);
}

bool may_read_incident(FeatureContext& context, const ChannelId& id, const std::string& reader) {
  if (id.is_service() || privacy_of(context, id) == Privacy::kPublic) return true;
  const auto document = context.copy_of(id.incident_key());
  const auto notices = context.copy_of(id.notice_key());
  return !PersonId(reader).is_room() && document && notices &&
         (users::PeopleList(context).profile(reader).is_operator ||
          audience_of(*document, read_incident(*document, id), *notices).contains(reader));
}

// The record has the latest report, which can be private although the page was not.
bool may_read_alert(FeatureContext& context, const alerts::AlertRecord& record,
                    const FoundPage& found, const std::string& reader) {
  if (record.is_hidden()) {
    const Page& page = found.page.value();
    const auto entry = std::ranges::find(record.pages, page.id, &alerts::PageEntry::page);
    return page.alerts.has_hidden && entry != record.pages.end() &&
           record.is_this_firing(entry->version);
  }
  const ChannelId home = alerts::closures_of(context)(record.current().incident).id;
  return home == found.incident || may_read_incident(context, home, reader);
}

}  // namespace

// The step that has paged the reader may not have reached this peer yet.
bool may_read_page(FeatureContext& context, const FoundPage& found, const std::string& reader) {
  if (PersonId(reader).is_room()) return !is_hidden_from_rooms(context, found);
  return found.waiting() || may_read_incident(context, found.incident, reader);
}

PageBriefing briefing_of(FeatureContext& context, const FoundPage& found,
                         const std::string& reader) {
  const Page& page = found.page.value();
  const crdt::WallTime now = context.cluster_time();
  OnCallSetup setup(context);
  PageBriefing briefing;
  crdt::WallTime since = page.start.at;
  for (const PagedAlert& named : page.alerts.first) {
    const auto record = alerts::load_record(context, alerts::record_key(named.id));
    if (!record || !record->details || !record->firing() ||
        !may_read_alert(context, *record, found, reader))
      continue;
    add_alert(briefing, record->details->alert, page.alerts.count);
    since = record->details->alert.since.value_or(record->current().first_report());
    break;
  }
  if (!page.has_alerts) {
    briefing.facts.push_back({"From", setup.label(page.start.by)});
    briefing.details = to_named_lines(found.text, [&](std::string_view user) {
      return setup.people().name_of(std::string(user));
    });
  }
  if (!found.call.empty()) briefing.facts.push_back({"Call", "Join the call", found.call});
  briefing.facts.push_back({"Since", rough_duration(now - since) + " ago"});
  if (!found.waiting()) return briefing;
  const auto next = next_turn(page, setup);
  briefing.facts.push_back(
      {"Next",
       next ? comma_list(next->people, [&](const std::string& user) { return setup.label(user); }) +
                  ", in " + rough_duration(next->at - now)
            : "Nobody else is paged"});
  briefing.can_escalate = has_further_step(page) || (page.has_alerts && !page.alerts.is_fallback &&
                                                     !setup.safeguards().fallback.empty());
  return briefing;
}

}  // namespace slack::paging
