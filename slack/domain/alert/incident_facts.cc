#include "slack/domain/alert/incident_facts.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "slack/domain/incident/links/merge.h"
#include "slack/domain/incident/model/firing_alerts.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/vocabulary/alert_source.h"

namespace slack::alerts {
namespace {

std::optional<IncidentClosure> closure_of(const crdt::Document& document,
                                          const Incident& incident) {
  if (incident.declared && !incident.resolved()) return std::nullopt;
  const Field field = incident.declared
                          ? incident.phase
                          : read_field(document, FieldId{FieldKind::kDeclared}.path());
  if (field.shown == nullptr) return std::nullopt;
  return IncidentClosure{field.time(), field.shown->origin.author, !incident.declared,
                         field.shown->dot};
}

IncidentFacts with_pages_of(const crdt::Document& document, IncidentFacts facts) {
  for (Page& page : read_pages_and_fragments(document))
    (page.start.target.empty() ? facts.fragments : facts.pages).push_back(std::move(page));
  return facts;
}

IncidentFacts read_incident_facts(FeatureContext& context, const Home& home, bool with_pages) {
  if (home.is_service() && !with_pages) return {.id = home, .is_readable = true};
  if (home.is_service()) {
    auto facts = context.inspect(home.pages_key(), [&](const crdt::Document& document) {
      return with_pages_of(document, {.id = home, .is_readable = true});
    });
    return facts ? *std::move(facts) : IncidentFacts{home};
  }
  const auto found = follow_merged(context, home.as_incident());
  if (!found) return {after_merges(context, home.as_incident())};
  const auto& [id, document] = *found;
  const Incident incident = read_incident(document, id);
  IncidentFacts facts{.id = id, .closure = closure_of(document, incident)};
  const auto purge = context.cutoff().documents().find(id.incident_key());
  facts.is_purged =
      !incident.declared && !facts.closure && purge != context.cutoff().documents().end();
  if (facts.is_purged) facts.closure = {purge->second, ""};
  facts.is_readable = incident.declared || facts.closure;
  if (facts.closure) facts.seen_flags = read_seen_flags(document);
  facts.is_summary = is_storm_summary(document);
  facts.version = document.version();
  if (with_pages || (facts.closure && facts.is_summary))
    return with_pages_of(document, std::move(facts));
  return facts;
}

IncidentLookup lookup_in(FeatureContext& context, bool with_pages) {
  return [&context, with_pages, read = std::make_shared<std::map<std::string, IncidentFacts>>()](
             const std::string& name) -> const IncidentFacts& {
    const auto [found, added] = read->try_emplace(name);
    if (const auto id = added ? Home::from_name(name) : std::nullopt)
      found->second = read_incident_facts(context, *id, with_pages);
    return found->second;
  };
}

}  // namespace

bool IncidentFacts::has_closed(const AlertRecord& record) const {
  if (!closure || record.is_hidden()) return false;
  const Listing& listing = record.current();
  // Undoing a declaration says nothing about the alerts that were attached to it.
  if (listing.group.empty() && closure->is_withdrawal) return false;
  const auto flag = seen_flags.find(listing.id().text());
  // Release 0.2.0 sets no flag, and dates the closure in whole seconds.
  const auto is_set = [](const auto& one) { return one.second; };
  if (!listing.group.empty() && !is_purged && std::ranges::none_of(seen_flags, is_set))
    return listing.first_report() < closure->at + std::chrono::seconds(1);
  // Each side of a partition can have listed the firing under a mark of its own.
  const auto shows_it = [&](const Listing& other) {
    return other.id() == listing.id() && other.incident == listing.incident &&
           other.severity == listing.severity &&
           record.has_ended(other) == record.has_ended(listing) &&
           is_mark_seen(seen_flags, other.mark);
  };
  return is_purged || (flag != seen_flags.end() && flag->second) ||
         std::ranges::any_of(record.listings, shows_it);
}

const Page* IncidentFacts::find_page(const std::string& page) const {
  const auto found = std::ranges::find(pages, page, &Page::id);
  return found == pages.end() ? nullptr : &*found;
}

IncidentLookup incidents_of(FeatureContext& context) { return lookup_in(context, true); }

IncidentLookup closures_of(FeatureContext& context) { return lookup_in(context, false); }

bool is_work(const Activity& activity) {
  return activity.actor != kPagerActor && !is_alert_source(activity.actor) &&
         std::ranges::any_of(activity.events,
                             [](const Event& event) { return !is_page_progress(event.type); });
}

}  // namespace slack::alerts
