// Reads what an incident, or the pages of a service, say about alerts.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <memory>
#include "slack/domain/alert/model/record.h"
#include "slack/domain/incident/model/events.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/incident/model/seen_flags.h"
#include "slack/domain/incident/vocabulary/home.h"

namespace slack::alerts {

// A person has resolved, withdrawn or purged an incident. Archiving its channel is no closure.
struct IncidentClosure {
  crdt::WallTime at;
  std::string by;
  bool is_withdrawal = false;
  crdt::Dot dot{};
  bool is_confirmed = true;  // Whoever closed it meant to close the alerts that ring too.
};

// What alerts depend on in one incident, or in the pages of a service.
struct IncidentFacts {
  Home id;                   // The incident that has taken over, after a merge.
  bool is_readable = false;  // False if it is corrupt, or has not reached this peer.
  bool is_purged = false;
  std::optional<IncidentClosure> closure{};
  SeenFlags seen_flags{};  // Read only if it is closed.
  std::vector<Page> pages{};
  std::vector<Page> fragments{};  // See read_pages_and_fragments().
  bool is_summary = false;
  bool is_merged = false;         // Into another incident.
  crdt::VersionVector version{};  // Of the document.
  mutable std::map<const Page*, std::shared_ptr<const Progress>> progresses{};  // A cache.

  // Whether whoever closed the incident had the alert's current firing before them.
  [[nodiscard]] bool has_closed(const AlertRecord& record) const;
  // Whether it is closed in a way that can leave an unanswered alert firing. See collect().
  [[nodiscard]] bool spares_unanswered() const {
    return closure && (is_summary || !closure->is_confirmed);
  }
  [[nodiscard]] const Page* find_page(const std::string& page) const;
};

// Returns the home's own facts, even after a merge, and without those of a purge. Fails while its
// document is corrupt.
[[nodiscard]] Decoded<IncidentFacts> own_facts_of(FeatureContext& context, const Home& home);

// Takes an incident's name. The result stays valid for as long as the function does.
using IncidentLookup = std::function<const IncidentFacts&(const std::string&)>;

// Returns a lookup that reads each incident once.
[[nodiscard]] IncidentLookup incidents_of(FeatureContext& context);
// The same without their pages, which take the longest to read, unless a closure depends on them.
[[nodiscard]] IncidentLookup closures_of(FeatureContext& context);

// Whether it is a person's work on the incident.
// Answering a page is no work, but calling for help is.
[[nodiscard]] bool is_work(const Activity& activity);

}  // namespace slack::alerts
