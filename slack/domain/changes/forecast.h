// Works out whom a stored alert would page if its sender reported it anew.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "slack/domain/alert/model/record.h"
#include "slack/domain/alert/model/routing.h"
#include "slack/domain/oncall/maintenance.h"
#include "slack/domain/oncall/setup.h"

namespace slack::changes {

// How soon the first person is notified. The best is the least.
struct FirstRing {
  bool lacks_provider = false;  // This peer can send to none of the contacts.
  std::chrono::seconds delay{0};

  auto operator<=>(const FirstRing&) const = default;
};

struct Forecast {
  std::string service{};
  std::set<std::string> targets{};  // Only those that reach a person.
  bool is_fallback = false;
  bool is_urgent = false;
  bool is_private = false;
  bool is_dropped = false;  // A rule ignores it, or its key or heartbeat is gone.
  std::string waits_for{};  // Such as "the service's hours".
  FirstRing ring{};

  [[nodiscard]] bool wakes() const { return is_urgent && !targets.empty(); }
};

// Returns ":" and the start of the hash for the sender of a service's key, and otherwise "".
[[nodiscard]] std::string key_suffix_of(const std::string& token);

// One configuration, and who is on call in the coming week.
class Forecaster {
 public:
  // `setup` must outlive it. It needs the routes before it can forecast.
  explicit Forecaster(oncall::OnCallSetup& setup) : setup_(setup), now_(setup.peer().now) {}

  // Takes the values that its setup reads.
  void read_routes(const ApplyPreview& values);

  // An alert that has ended counts as coming at the same time of the week, at its highest
  // severity. REQUIRES its details.
  [[nodiscard]] Forecast operator()(const alerts::AlertRecord& record) const;
  // For each declared heartbeat, if it stopped now.
  [[nodiscard]] std::map<std::string, Forecast> heartbeats() const;
  [[nodiscard]] const alerts::AlertConfig& config() const { return config_; }
  // Whether a page for the target rings at the same times under both.
  [[nodiscard]] bool has_same_target(const Forecaster& other, const std::string& name) const {
    return target(name) == other.target(name);
  }

 private:
  using Times = std::vector<std::pair<crdt::WallTime, crdt::WallTime>>;
  using Staffing = std::map<FirstRing, Times>;
  struct Step {
    Staffing present;
    Staffing with_absent;  // Empty unless one of its people is away at some time.
    std::chrono::seconds wait{0};
    bool has_only_rooms = false;  // It waits although it reaches nobody.

    bool operator==(const Step&) const = default;
  };

  struct Target {
    std::vector<Step> steps;
    std::chrono::seconds delay{0};
    bool operator==(const Target&) const = default;
  };
  struct Sender {
    std::string service;
    Labels labels{};  // Of a heartbeat.
  };

  // Each is worked out once. Returns nothing unless the name is an entry's or the operators'.
  [[nodiscard]] const std::optional<Target>& target(const std::string& name) const;
  [[nodiscard]] Target target_of(const oncall::Policy& policy) const;
  [[nodiscard]] Forecast forecast_for(const alerts::Routing& routing, const Labels& labels,
                                      crdt::WallTime time) const;
  // Returns false if the target reaches nobody at that time.
  bool add_target(Forecast& forecast, const std::string& name, crdt::WallTime time,
                  bool rings_absent) const;

  oncall::OnCallSetup& setup_;
  crdt::WallTime now_;
  alerts::AlertConfig config_;
  mutable std::map<std::string, std::optional<Target>> targets_;
  std::map<std::string, Times> urgent_hours_;  // By service, for those that hold urgent alerts.
  std::vector<std::pair<oncall::Window, Times>> windows_;  // The declared ones.
  // The senders that the configuration defines, by a heartbeat's name and by the end of a key's.
  std::map<std::string, Sender, std::less<>> senders_;
};

}  // namespace slack::changes
