// Brings an alert's record up to date with what people have done in pages and incidents.
//
// One answer can cover a thousand alerts, and can be given on a peer that has none of them. It is
// therefore written once, in its page, and any peer copies it into the records. Closures and the
// outcomes of pages are copied in the same way. The copy is idempotent, so it also converts the
// records that release 0.4.0 has stored, in a store or in a backup.
#pragma once

#include <set>
#include <string>

#include "slack/domain/alert/incident_facts.h"
#include "slack/domain/alert/model/routing.h"

namespace slack::alerts {

// The parts of a record in memory that its document lacks.
struct Collected {
  std::set<std::string> answers{};  // By path.
  std::set<std::string> pages{};
  bool closure = false;

  [[nodiscard]] bool empty() const { return answers.empty() && pages.empty() && !closure; }
};

// Changes only `record`, and only if its sender says that it fires. It stores nothing.
Collected collect(AlertRecord& record, const IncidentLookup& incidents, const AlertConfig& config,
                  crdt::WallTime now);
// Does that for the stored record, and stores the result. Returns false if the store failed.
bool store_collected(FeatureContext& context, const std::string& key,
                     const IncidentLookup& incidents, const AlertConfig& config);

// Returns the closure that an incident stands for. REQUIRES a closed incident.
[[nodiscard]] Closure closure_by(const IncidentFacts& incident, const Listing& listing,
                                 crdt::WallTime reported);
// Whether the alert fires, but is on no open incident. REQUIRES collect().
[[nodiscard]] bool is_unlisted(const AlertRecord& record, const IncidentLookup& incidents);

}  // namespace slack::alerts
