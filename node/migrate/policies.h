// Writes the entry of an escalation policy.
#pragma once

#include <chrono>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "node/migrate/account.h"

namespace node::migrate {

// Times count from the alert.
class PolicyDraft {
 public:
  PolicyDraft(Account& account, Entry& entry) : account_(account), entry_(entry) {}

  // Notifies a person, a team or a schedule. Those with the same `turns`, unless it is 0, take
  // turns.
  void notify(std::chrono::seconds at, Section section, const std::string& id,
              std::size_t turns = 0);
  void notify_named(std::chrono::seconds at, Section section, const std::string& name,
                    std::size_t turns = 0);
  void notify_next(std::chrono::seconds at, const std::string& schedule_id);
  // The first round ends at `end`, and `repeat` more follow.
  void put(std::chrono::seconds end, std::int64_t repeat, const std::string& team_id);

 private:
  [[nodiscard]] std::string delay_text(std::chrono::seconds delay);

  Account& account_;
  Entry& entry_;
  std::map<std::pair<std::chrono::seconds, std::size_t>, nlohmann::json> targets_;
};

}  // namespace node::migrate
