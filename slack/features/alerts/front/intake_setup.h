// Reads the configuration that applies to alerts, and limits how many each token adds.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>

#include "slack/domain/alert/model/present_config.h"
#include "slack/features/alerts/formats/sources.h"
#include "slack/features/alerts/show/placement.h"

namespace slack::alerts {

class IntakeSetup {
 public:
  explicit IntakeSetup(FeatureContext& context) : context_(context) {}

  [[nodiscard]] FeatureContext& context() const { return context_; }
  // See present_config().
  [[nodiscard]] crdt::Result<const AlertConfig*> config() { return present_config(context_); }
  // Returns the standard ones until a configuration could be read.
  [[nodiscard]] const Settings& settings();

  // As of the last call of config().
  [[nodiscard]] const Sources& sources();

  // Returns what is left of the token's limit. It grows back evenly within an hour.
  [[nodiscard]] Allowance& allowance_of(const std::string& token, std::size_t per_hour);

  // The key of the latest alert that the token's unreadable bodies share, or "".
  [[nodiscard]] std::string& shared_key_of(const std::string& token, const std::string& service) {
    return shared_keys_[{token, service}];
  }

  [[nodiscard]] GroupTurns& turns() { return turns_; }

  // The keys of the groups and events whose deliveries are being stored in parts, or wait for that.
  [[nodiscard]] std::multiset<std::string>& unfinished_keys() { return unfinished_keys_; }

 private:
  struct Bucket {
    Allowance allowance;
    crdt::Instant filled_at;
    std::size_t per_hour = 0;
  };

  FeatureContext& context_;
  GroupTurns turns_;
  std::multiset<std::string> unfinished_keys_;
  Sources sources_;
  std::uint64_t sources_generation_ = 0;
  std::map<std::string, Bucket> buckets_;
  std::map<std::pair<std::string, std::string>, std::string> shared_keys_;
};

}  // namespace slack::alerts
