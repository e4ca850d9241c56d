// Routes the stored alerts under the old and the new configuration, and sums up the differences.
#pragma once

#include <functional>
#include <map>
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

// It keeps nothing of the proposal or the store, so a scan can take several transactions.
class ImpactScan {
 public:
  // Without `counts_private`, private alerts are in no effect. A manager could otherwise find
  // out their labels by trying routes.
  ImpactScan(Proposal& proposal, bool counts_private);

  // False if the change cannot affect any alert.
  [[nodiscard]] bool is_needed() const { return is_needed_; }
  void add(const std::string& record_key, const ReadDocument& read);
  // After the last record, adds the declared heartbeats that have none.
  void finish();

  // The worst and most frequent first.
  [[nodiscard]] std::vector<Effect> effects() const;
  // How many of the private alerts that it does not count would be silenced.
  [[nodiscard]] std::size_t silenced_in_private() const { return silenced_in_private_; }
  // The firing alerts that depend on deleted entries.
  [[nodiscard]] const std::vector<oncall::StoredUse>& uses() const { return uses_; }

 private:
  struct Tally {
    std::size_t count = 0;
    std::string example{};
  };

  // `public_name` returns "" for an alert that not everyone may see.
  void tally(Forecast was, const Forecast& is, bool is_at_once,
             const std::function<std::string()>& public_name);
  void note_uses(const alerts::AlertRecord& record);
  [[nodiscard]] bool is_public(const alerts::AlertRecord& record, const ReadDocument& read);

  Forecaster before_;
  Forecaster after_;
  std::set<EntryId> deleted_;
  bool counts_private_;
  bool is_needed_ = false;
  std::size_t silenced_in_private_ = 0;
  std::map<Effect, Tally> tallies_;
  std::map<std::string, Forecast> unseen_heartbeats_;  // Before the change.
  std::map<std::string, bool> public_incidents_;
  std::vector<oncall::StoredUse> uses_;
};

}  // namespace slack::changes
