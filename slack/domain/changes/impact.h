// Routes the stored alerts under the old and the new configuration, and sums up the differences.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "slack/domain/changes/forecast.h"
#include "slack/domain/changes/proposal.h"

namespace slack::changes {

// What would happen to some alerts of one service.
struct Effect {
  // The worst comes first. Those up to kHeld silence urgent alerts.
  enum class Kind { kSilenced, kQuieted, kHeld, kPublished, kRerouted, kDelayed, kDropped, kWoken };

  Kind kind = Kind::kSilenced;
  bool is_urgent = false;  // Before the change.
  std::string service{};
  std::set<std::string> before{};  // Targets.
  std::set<std::string> after{};
  std::string result{};  // Such as "would page nobody".
  std::size_t count = 0;
  std::string example{};  // The title of an alert that is not private, or "".

  [[nodiscard]] bool silences() const { return kind <= Kind::kHeld; }
  [[nodiscard]] std::string_view kind_name() const;
  // A sentence without its period.
  [[nodiscard]] std::string message() const;
  auto operator<=>(const Effect&) const = default;
};

class ImpactScan {
 public:
  // Without `counts_private`, private alerts are in no effect. A manager could otherwise find
  // out their labels by trying routes. The proposal must outlive the scan.
  ImpactScan(Proposal& proposal, bool counts_private);

  // The results are complete after these steps. They can take several transactions, as long as no
  // setting changes.
  void add_steps(work::Steps& steps);

  // The worst and most frequent first.
  [[nodiscard]] std::vector<Effect> effects() const;
  // How many of the private alerts that it does not count would be silenced.
  [[nodiscard]] std::size_t silenced_in_private() const { return silenced_in_private_; }
  // The firing alerts that depend on deleted entries.
  [[nodiscard]] const std::vector<oncall::StoredUse>& uses() const { return uses_; }
  [[nodiscard]] const std::vector<oncall::StoredUse>& public_uses() const { return public_uses_; }

 private:
  struct Tally {
    std::size_t count = 0;
    std::string example{};
  };

  // Returns the words_leading_to() what has changed, or nothing if every alert must be tried.
  [[nodiscard]] std::optional<std::set<std::string>> affected_words();
  void try_affected_alerts(work::Steps& steps);
  void add(const std::string& record_key);
  // Adds the declared heartbeats that have no record.
  void finish();
  // `public_name` returns "" for an alert that not everyone may see.
  void tally(Forecast was, const Forecast& is, bool is_at_once,
             const std::function<std::string()>& public_name);
  void note_uses(const alerts::AlertRecord& record);
  [[nodiscard]] bool is_public(const alerts::AlertRecord& record);

  Proposal& proposal_;
  Forecaster before_;
  Forecaster after_;
  bool counts_private_;
  std::set<EntryId> changed_routes_;
  std::set<std::string> changed_targets_;
  std::size_t silenced_in_private_ = 0;
  std::map<Effect, Tally> tallies_;
  std::map<std::string, Forecast> unseen_heartbeats_;  // Before the change.
  std::map<std::string, bool> public_incidents_;
  std::vector<oncall::StoredUse> uses_;
  std::vector<oncall::StoredUse> public_uses_;
};

}  // namespace slack::changes
