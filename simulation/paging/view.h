// What one peer's store holds of the paging workload.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "node/core/store.h"
#include "simulation/plan/plan.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/oncall/maintenance.h"

namespace simulation {

struct StoredPage {
  std::string incident;
  std::string source;   // The name of its group, key or heartbeat.
  bool merged = false;  // Another incident has taken over.
  slack::incident::Page page{};
  std::map<std::string, std::string> firing{};  // The zone of each alert that is not over.
  std::set<std::string> held_by{};              // Several windows if peers held it concurrently.
  std::set<std::string> alerts{};               // Including those that are over.
};

struct PagingView {
  std::vector<StoredPage> pages;
  std::vector<slack::oncall::Window> windows;
  // By declared heartbeat: a value that changes with its declaration and with each beat.
  std::map<std::string, std::string> beats;
  std::set<std::string> missed{};  // Heartbeats whose latest beat some peer has marked as missed.

  // Returns nullptr if there is none.
  [[nodiscard]] const slack::oncall::Window* window(const std::string& id) const;
  // Whether one window for the zone starts by `started_by` and ends after `ends_after`.
  [[nodiscard]] bool covers(const std::string& zone, crdt::WallTime started_by,
                            crdt::WallTime ends_after) const;
};

// Returns nothing if the store cannot be read.
[[nodiscard]] std::optional<PagingView> read_paging_view(const Plan& plan, node::Store& store);

// Returns, by source, the alerts that have fired and not ended on the timeline of an open incident.
// Throws if the store cannot be read.
[[nodiscard]] std::map<std::string, std::set<std::string>> read_firing_alerts(node::Store& store);

// Returns the changes to a key's state that the store has seen, or nothing if it cannot be read.
[[nodiscard]] std::optional<crdt::VersionVector> read_key_version(node::Store& store,
                                                                  const std::string& key);

}  // namespace simulation
