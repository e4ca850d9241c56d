#include "slack/domain/alert/decide/stored_silence.h"

#include "slack/domain/alert/decide/attention.h"
#include "slack/domain/alert/model/self_alerts.h"

namespace slack::alerts {
namespace {

// Up to release 0.4.0, an alert without a route paged only the fallback, at the first severity.
bool was_left_unpaged(const AlertRecord& record, const Routing& routing,
                      const AlertConfig& config) {
  const bool did_page = !routing.policies.empty() ||
                        (routing.has_first_severity && !config.safeguards.fallback.empty());
  return !did_page && !record.pattern().is_from_start;
}

// Release 0.3.0 never paged again after a page had ended, or after the incident was closed. An
// answer or a higher severity ends that silence.
bool was_ended_for_good(const AlertRecord& record, const Routing& routing,
                        const Settings& settings) {
  const Closure* closure = record.overruled_closure();
  bool has_ended = record.pages.empty() && closure != nullptr && closure->had_ended &&
                   covers(record, routing, settings, closure->version);
  for (const PageEntry& entry : record.pages) {
    if (!covers(record, routing, settings, entry.version)) continue;
    has_ended = entry.had_ended || (entry.outcome && entry.outcome->is_stopped_for_good &&
                                    entry.incident == record.current().incident);
    if (!has_ended) return false;
  }
  return has_ended && record.latest_answer() == nullptr;
}

}  // namespace

void keep_stored_silence(const AlertRecord& record, const AlertConfig& config, Routing& routing) {
  // Up to release 0.6.0, the operators were not the fallback.
  if (!record.pattern().has_episodes && !is_self_alert(routing))
    routing.fallback = config.safeguards.fallback;
  if (!routing.silence && (was_left_unpaged(record, routing, config) ||
                           was_ended_for_good(record, routing, config.settings)))
    routing.silence = {Silence::Reason::kStale};
}

}  // namespace slack::alerts
