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
  const auto is_its_mark = [&](const crdt::Leaf& mark) {
    return mark.origin.request == field.shown->origin.request;
  };
  return IncidentClosure{field.time(), field.shown->origin.author, !incident.declared,
                         field.shown->dot,
                         std::ranges::none_of(document.at(kUnconfirmedPath), is_its_mark)};
}

template <bool kWithPages>
IncidentFacts read_incident_facts(const std::string& key, const crdt::Document& document) {
  IncidentFacts facts{.id = Home::from_key(key).value_or(Home()), .is_readable = true};
  if (!facts.id.is_service()) {
    const Incident incident = read_incident(document, facts.id.as_incident());
    facts.closure = closure_of(document, incident);
    facts.is_readable = incident.declared || facts.closure;
    if (facts.closure) facts.seen_flags = read_seen_flags(document);
    facts.is_summary = is_storm_summary(document);
    facts.is_merged = incident.merged_into.has_value();
    facts.version = document.version();
  }
  if (!kWithPages && !facts.spares_unanswered()) return facts;
  for (Page& page : read_pages_and_fragments(document))
    (page.start.target.empty() ? facts.fragments : facts.pages).push_back(std::move(page));
  return facts;
}

using SharedFacts = std::shared_ptr<const IncidentFacts>;

template <bool kWithPages>
SharedFacts facts_after_merges(FeatureContext& context, Home home) {
  if (home.is_service() && !kWithPages)
    return std::make_shared<const IncidentFacts>(IncidentFacts{.id = home, .is_readable = true});
  auto facts = decoded<&read_incident_facts<kWithPages>>(context, home.pages_key());
  if (!home.is_service() && (!facts || facts->is_merged)) {
    home = after_merges(context, home.as_incident());
    facts = decoded<&read_incident_facts<kWithPages>>(context, home.pages_key());
  }
  if (!facts) return std::make_shared<const IncidentFacts>(IncidentFacts{home});
  if (facts->is_readable) return facts.shared();
  const auto purge = context.cutoff().documents().find(home.pages_key());
  if (purge == context.cutoff().documents().end()) return facts.shared();
  IncidentFacts purged = *facts;
  purged.is_readable = purged.is_purged = true;
  purged.closure = {purge->second, ""};
  purged.progresses.clear();
  return std::make_shared<const IncidentFacts>(std::move(purged));
}

template <bool kWithPages>
IncidentLookup lookup_in(FeatureContext& context) {
  return [&context, read = std::make_shared<std::map<std::string, SharedFacts>>()](
             const std::string& name) -> const IncidentFacts& {
    SharedFacts& facts = (*read)[name];
    if (facts) return *facts;
    const auto home = Home::from_name(name);
    facts = home ? facts_after_merges<kWithPages>(context, *home)
                 : std::make_shared<const IncidentFacts>();
    return *facts;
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

Decoded<IncidentFacts> own_facts_of(FeatureContext& context, const Home& home) {
  return decoded<&read_incident_facts<true>>(context, home.pages_key());
}

IncidentLookup incidents_of(FeatureContext& context) { return lookup_in<true>(context); }

IncidentLookup closures_of(FeatureContext& context) { return lookup_in<false>(context); }

bool is_work(const Activity& activity) {
  return activity.actor != kPagerActor && !is_alert_source(activity.actor) &&
         std::ranges::any_of(activity.events,
                             [](const Event& event) { return !is_page_progress(event.type); });
}

}  // namespace slack::alerts
