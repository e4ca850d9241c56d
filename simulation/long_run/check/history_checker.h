// Compares the alerts' histories with what the providers have received, and Insights with a count.
#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <tuple>

#include "simulation/long_run/check/verdict.h"
#include "simulation/long_run/site/peer.h"

namespace simulation::long_run {

class HistoryChecker {
 public:
  HistoryChecker(const Ledger& ledger, Peer& peer, Verdict& verdict)
      : ledger_(ledger), peer_(peer), verdict_(verdict) {}

  // Unless `has_alert`, it counts pages that it does not name, and all may be from people.
  void note(const Message& message, bool has_alert);
  // Checks the time since the last call, as far as ended alerts are kept.
  void check();
  // A restore takes the histories back to the time of the backup.
  void skip_to_now();

 private:
  // The second, the provider, and the id of a person or "".
  using Sent = std::tuple<std::chrono::seconds, std::string, std::string>;

  void compare(const std::multiset<Sent>& named, std::chrono::seconds until);
  // Returns the figures of the on-call report, by person. `period` is a query.
  [[nodiscard]] nlohmann::json report_for(const std::string& period);
  // `pages` are those of alerts, by person. The report also has those that people have sent.
  void check_report(const std::map<std::string, std::int64_t>& pages, std::chrono::seconds until);

  const Ledger& ledger_;
  Peer& peer_;
  Verdict& verdict_;
  std::chrono::seconds since_{0};
  std::multiset<Sent> received_;
  std::set<Sent> unclear_;
  std::map<std::string, nlohmann::json> reports_;  // The first few with a page, by period.
};

}  // namespace simulation::long_run
