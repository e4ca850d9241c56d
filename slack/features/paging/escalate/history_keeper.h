// Adds to the alerts' histories what no single peer decides: silences, closures of incidents, and
// the answers that are stored in pages.
//
// Every peer sees these when it assesses the alerts. They take turns, and write what is missing.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "slack/domain/alert/history.h"
#include "slack/features/paging/escalate/turns.h"
#include "slack/features/paging/pages/alert_watch.h"
#include "slack/runtime/work/queue.h"

namespace slack::paging {

class HistoryKeeper {
 public:
  HistoryKeeper(FeatureContext& context, const Turns& turns);

  // `firing` has the home's firing alerts, and `closed` those that its closure has ended.
  void surveyed(const alerts::IncidentFacts& home, const std::vector<AssessedAlert>& firing,
                const std::vector<const WatchedAlert*>& closed);
  [[nodiscard]] std::optional<crdt::Instant> tick();

 private:
  // What one alert's history may lack.
  struct Unwritten {
    std::optional<alerts::HistoryEvent> state;
    alerts::HistoryEvents events;
  };

  Unwritten& schedule(const std::string& alert);
  void write(const std::string& alert);

  FeatureContext& context_;
  const Turns& turns_;
  work::Queue<std::string, Unwritten> queue_;     // By alert.
  std::map<Home, std::set<std::uint64_t>> seen_;  // Hashes of what each home's last survey had.
};

}  // namespace slack::paging
