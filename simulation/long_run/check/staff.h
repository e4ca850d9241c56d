// The people and policies of a configuration, as the manual describes them.
#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "simulation/core/virtual_time.h"

namespace simulation::long_run {

// Returns `otherwise` unless the key holds a duration.
[[nodiscard]] Duration duration_at(const nlohmann::json& object, const char* key,
                                   Duration otherwise = {});

inline constexpr std::chrono::minutes kCapPeriod{15};  // Of the limit on texts and calls.
inline constexpr std::size_t kStandardTextsMax = 5;
inline constexpr std::size_t kStandardCallsMax = 3;

struct Contact {
  std::string provider;
  std::string address;
  Duration after{0};
  bool is_urgent_only = false;

  [[nodiscard]] std::string key() const { return provider + ' ' + address; }
  [[nodiscard]] bool has_cap() const { return provider == "sms" || provider == "voice"; }
  // How many messages it gets in kCapPeriod. `configured` is 0 if the story keeps the defaults.
  [[nodiscard]] std::size_t cap(std::size_t configured) const {
    const std::size_t standard = provider == "sms" ? kStandardTextsMax : kStandardCallsMax;
    return configured > 0 ? configured : standard;
  }
};

struct Absence {
  Time start;
  Time end;
  std::string id{};  // Empty in the configuration.
};

// A person, a room or a service in PagerDuty.
struct Responder {
  std::string id{};  // Of a person.
  std::vector<Contact> contacts{};
  Time leaves_at = Time::max();
  std::vector<Absence> absences{};
};

// Follows the name of a schedule whose next people a step notifies.
inline constexpr const char* kNextOf = "/next";

// The policy that is the fallback unless the configuration names another.
inline constexpr const char* kOperators = "Operators";

struct Step {
  std::vector<std::string> responders{};  // Names in Staff::responders.
  std::vector<std::string> schedules{};
  bool takes_turns = false;
  Duration wait = 5min;
};

struct Policy {
  std::vector<Step> steps{};
  std::int64_t repeat = 0;
  Duration delay{0};
  Duration ack_timeout{0};  // Zero for none.

  [[nodiscard]] Duration round() const;
  [[nodiscard]] Duration total() const { return round() * (repeat + 1); }
};

struct Staff {
  Staff() = default;
  // REQUIRES a file that Muster has accepted.
  explicit Staff(const nlohmann::json& file);

  // By handle, "room/NAME" or "pagerduty/NAME".
  std::map<std::string, Responder> responders;
  std::map<std::string, Policy> policies;  // A schedule is a policy too.
  std::set<std::string> schedules;
  // The schedules' own `deactivated`, by schedule and person.
  std::map<std::pair<std::string, std::string>, Time> leaves_schedule_at;

  // These return "" or nullptr if there is none.
  [[nodiscard]] std::string name_with_id(const std::string& id) const;
  [[nodiscard]] std::string owner_of(const std::string& contact_key) const;
  [[nodiscard]] const Contact* contact(const std::string& contact_key) const;
  [[nodiscard]] const Policy* policy(const std::string& name) const;
  [[nodiscard]] Time leaves_at(const std::string& name) const;
};

// Bounds that hold for every configuration that a run has had so far. A page can outlive the policy
// that started it.
struct Extremes {
  Duration wait_min = 5min;
  Duration wait_max = 5min;
  Duration policy_max = 15min;  // All rounds. A page for one person has three waits.
  Duration after_max{0};
  Duration ack_timeout_min = 24h;
  Duration ack_timeout_max{0};

  void include(const Staff& staff);
};

}  // namespace simulation::long_run
