// The firing alerts whose services have a channel.
//
// Their keys are in the feature's local rows, so that a restart need not read all alerts. Those are
// read only when the services' channels have changed.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "slack/domain/alert/model/present_config.h"
#include "slack/domain/alert/model/wording.h"
#include "slack/runtime/work/key_scan.h"
#include "slack/workspace/alert_messages/ledger.h"

namespace slack::alert_messages {

struct PublicAlert {
  alerts::AlertRecord record;  // Without the parts that only `text` needs.
  std::string text;            // Markup.
  alerts::Routing routing;
  std::string topic;
  std::string channel;  // Empty if its service has none.
  alerts::Caption caption{};
};

// Returns nothing if the alert is private, or its details are gone.
[[nodiscard]] std::optional<PublicAlert> public_alert_of(alerts::AlertRecord record,
                                                         const alerts::AlertConfig& config);

class Roster {
 public:
  using Alerts = std::map<std::string, PublicAlert>;  // By key.

  explicit Roster(FeatureContext& context) : context_(context) {}

  // Returns nullptr while the rules are corrupt, unless they have been read before.
  [[nodiscard]] const alerts::AlertConfig* config() { return alerts::latest_config(context_); }

  void config_changed() { is_configured_ = false; }
  // Returns false if the record is corrupt.
  bool record_changed(const std::string& key);
  void forget(const std::string& key);
  // Does a slice of the reading that a start or a new configuration needs.
  void catch_up();
  [[nodiscard]] bool is_complete() const { return is_configured_ && !scan_; }

  [[nodiscard]] const Alerts& alerts_in(const std::string& channel) const;
  // Returns the channels whose alerts have changed since the last call.
  [[nodiscard]] std::set<std::string> take_changed() { return std::exchange(changed_, {}); }

 private:
  void configure();

  FeatureContext& context_;
  bool is_configured_ = false;
  std::string routes_;  // Each service that has a channel, with that channel.
  std::optional<work::KeyScan> scan_;
  std::map<std::string, Alerts> channels_;
  std::set<std::string> changed_;
};

}  // namespace slack::alert_messages
