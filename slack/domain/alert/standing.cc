#include "slack/domain/alert/standing.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/incident/model/incident.h"

namespace slack::alerts {
namespace {

constexpr int kAlertMergesFollowedMax = 8;  // Two sides of a partition can make a cycle.

std::optional<Closure> closure_of(const crdt::Document& document, const Incident& incident) {
  if (incident.declared && !incident.resolved()) return std::nullopt;
  const Field field = incident.declared
                          ? incident.phase
                          : read_field(document, FieldId{FieldKind::kDeclared}.path());
  if (field.shown == nullptr) return std::nullopt;
  return Closure{field.time(), field.shown->origin.author, !incident.declared};
}

IncidentFacts read_incident_facts(FeatureContext& context, ChannelId id, bool with_pages) {
  if (id.is_service() && !with_pages) return {.id = id, .is_readable = true};
  for (int merges = 0;; ++merges) {
    const auto document = context.copy_of(id.pages_key());
    if (!document) return {id};
    if (id.is_service()) return {.id = id, .is_readable = true, .pages = read_pages(*document)};
    const Incident incident = read_incident(*document, id);
    if (incident.merged_into && merges < kAlertMergesFollowedMax) {
      id = *incident.merged_into;
      continue;
    }
    IncidentFacts facts{.id = id, .closure = closure_of(*document, incident)};
    const auto purge = context.cutoff().documents().find(id.incident_key());
    facts.is_purged =
        !incident.declared && !facts.closure && purge != context.cutoff().documents().end();
    if (facts.is_purged) facts.closure = {purge->second, ""};
    facts.is_readable = incident.declared || facts.closure;
    if (facts.closure) facts.seen_flags = read_seen_flags(*document);
    if (with_pages) facts.pages = read_pages(*document);
    return facts;
  }
}

IncidentLookup lookup_in(FeatureContext& context, bool with_pages) {
  return [&context, with_pages, read = std::make_shared<std::map<std::string, IncidentFacts>>()](
             const std::string& name) -> const IncidentFacts& {
    const auto [found, added] = read->try_emplace(name);
    if (const auto id = added ? ChannelId::from_name(name) : std::nullopt)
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

// A severity that has since been renamed or removed counts as the same.
bool covers_severity(const std::string& earlier, const std::string& severity,
                     const Settings& settings) {
  if (crdt::injected(crdt::Bug::kAnswerCoversHigherSeverity)) return true;
  const std::size_t position = settings.severity_position(earlier);
  return position <= settings.severity_position(severity) ||
         (!earlier.empty() && position == settings.severities.size());
}

bool covers(const AlertVersion& earlier, const AlertRecord& record, const std::string& severity,
            const Settings& settings) {
  if (earlier.reported <= record.end.at) return false;
  if (earlier.sent_start + kStartsDifferMax < record.current().sent_start) return false;
  return covers_severity(earlier.severity, severity, settings);
}

AlertVersion version_of(const AlertRecord& record, const Routing& routing) {
  return {record.reported(), record.current().sent_start, routing.severity, !routing.is_urgent};
}

std::optional<RecordedAnswer> movable_answer(const AlertRecord& record, const Routing& routing,
                                             const std::optional<Answer>& answer) {
  if (!answer || routing.policies.size() > 1) return std::nullopt;
  return RecordedAnswer{version_of(record, routing), record.next_number(), *answer};
}

Standing standing_of(const AlertRecord& record, const IncidentLookup& incidents) {
  if (!record.firing())
    return {record.end.closed_by.empty() ? AlertState::kResolved : AlertState::kClosed};
  const Listing& listing = record.current();
  if (record.has_ended(listing) && crdt::injected(crdt::Bug::kRepeatLostToResolution)) return {};
  const IncidentFacts& shown_in = incidents(listing.incident);
  Standing standing{AlertState::kFiring, record.has_ended(listing) || shown_in.closure};
  bool is_closed = !record.has_ended(listing) && shown_in.has_closed(record);
  if (record.revival && record.revival->version.reported > record.end.at) {
    const IncidentFacts& closed = incidents(record.revival->incident);
    if (closed.closure && closed.closure->at == record.revival->closed_at) {
      standing.revived_after = closed.closure;
      is_closed &= closed.id != shown_in.id;
    }
  }
  return is_closed ? Standing{AlertState::kClosed} : standing;
}

std::optional<crdt::WallTime> muted_by_closure(const AlertRecord& record, const Standing& standing,
                                               const std::string& severity,
                                               const AlertConfig& config) {
  if (!standing.revived_after || !record.revival) return std::nullopt;
  const Revival& revival = *record.revival;
  if (!covers(revival.version, record, severity, config.settings)) return std::nullopt;
  if ((revival.had_ended && record.pages.empty()) ||
      crdt::injected(crdt::Bug::kResolvedAlertStaysClosed)) {
    return crdt::WallTime::max();
  }
  // A fast clock may have dated the closure.
  return std::min(revival.closed_at, revival.version.reported) +
         config.safeguards.mute_after_resolve;
}

}  // namespace slack::alerts
