#include "slack/domain/alert/decide/older_releases.h"

#include <algorithm>

namespace slack::alerts {

// Release 0.3.0 has ended it for good. A peer of that release would also stop the next one.
bool is_abandoned(const PageEntry& entry) {
  const Progress* page = entry.progress();
  return !entry.is_fallback &&
         (entry.had_ended || (page != nullptr && page->is_stopped_for_good && !entry.is_elsewhere));
}

// Release 0.3.0 never paged again for an alert of a closed incident.
bool is_closed_for_good(const AlertRecord& record) {
  return record.closure.value().had_ended && record.pages.empty();
}

bool was_abandoned(const AlertRecord& record) {
  const auto is_ended = [&](const auto& one) {
    return one.had_ended && record.is_this_firing(one.version);
  };
  return (record.closure && is_ended(*record.closure)) ||
         std::ranges::any_of(record.pages, is_ended);
}

// Up to release 0.4.0, an acknowledgement had no end.
bool heeds_departures(const AlertRecord& record) { return record.pattern().is_from_start; }

bool has_undated_acknowledgements(const AlertRecord& record) {
  return !record.pattern().is_from_start;
}

// Up to release 0.4.0, only a gap in a schedule made a round go on.
bool heeds_handoffs(const AlertRecord& record, const Progress& page) {
  return record.pattern().is_from_start || page.has_empty_step || page.people.empty();
}

// Up to release 0.4.0, an alert without a route paged only the fallback, at the first severity.
bool was_left_unpaged(const AlertRecord& record, const Routing& routing,
                      const AlertConfig& config) {
  const bool did_page = !routing.policies.empty() ||
                        (routing.has_first_severity && !config.safeguards.fallback.empty());
  return !routing.silence && !did_page && !record.pattern().is_from_start;
}

}  // namespace slack::alerts
