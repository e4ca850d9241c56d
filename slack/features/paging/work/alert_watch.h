// Keeps the firing alerts of the incidents that have any in memory, and assesses them.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "slack/domain/alert/attention.h"
#include "slack/domain/alert/index.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/oncall/setup.h"
#include "slack/features/paging/work/page_store.h"

namespace slack::paging {

struct WatchedAlert {
  alerts::AlertRecord record;  // Without the parts that only its full text needs.
  std::string name;            // Markup.
  std::optional<alerts::Routing> routing{};
  std::optional<crdt::Instant> needs_page_since{};
};

// Invalidates document pointers.
class AlertWatch {
 public:
  // The surroundings of alerts at one moment. It reads each of them once.
  class Moment {
   public:
    // REQUIRES watch.config().
    explicit Moment(AlertWatch& watch);
    Moment(const Moment&) = delete;
    Moment& operator=(const Moment&) = delete;

    [[nodiscard]] const alerts::IncidentFacts& incident(const std::string& name) const {
      return around_.incidents(name);
    }
    [[nodiscard]] alerts::Assessment assess(WatchedAlert& alert) const;
    [[nodiscard]] OnCallSetup& setup() { return setup_; }

   private:
    const alerts::Reach& reach_of(const std::string& target);

    OnCallSetup setup_;
    Maintenance maintenance_;
    std::map<std::string, alerts::Reach> reaches_;
    alerts::Surroundings around_;
  };

  explicit AlertWatch(FeatureContext& context) : context_(context), index_(context) {}

  [[nodiscard]] FeatureContext& context() const { return context_; }
  [[nodiscard]] alerts::AlertIndex& index() { return index_; }

  // Returns nullptr while the rules are corrupt, unless they have been read before.
  [[nodiscard]] const alerts::AlertConfig* config();
  void config_changed() { is_config_current_ = false; }

  // For a change to an alert's record. Returns the incidents that it can concern.
  [[nodiscard]] std::set<ChannelId> changed(const std::string& key);

  // Returns the incident's alerts that fire according to their senders. They are valid until the
  // next call of changed() or set_active(). Sets `is_complete` to false if a record is corrupt.
  [[nodiscard]] std::vector<WatchedAlert*> alerts_in(const ChannelId& incident, bool& is_complete);

  // An incident is active while it has a firing alert. That survives a restart.
  void set_active(const ChannelId& incident, bool is_active);
  [[nodiscard]] std::vector<ChannelId> active_incidents() const;

  // Sets the page's alerts and its text. Returns false if none of its alerts needs it now.
  bool describe(FoundPage& found);

 private:
  FeatureContext& context_;
  alerts::AlertIndex index_;
  SettingsCache settings_;
  std::optional<alerts::AlertConfig> config_;
  bool is_config_current_ = false;
  std::map<std::string, WatchedAlert> alerts_;  // By key.
  // Stored times that were in the future, with the time at which this peer first saw each.
  std::map<crdt::WallTime, crdt::WallTime> future_times_;
};

// Returns the text of a page about these of its `total` alerts, in markup. With `is_public`, it is
// for everyone who can see the incident. REQUIRES at least one alert.
[[nodiscard]] std::string text_of_alerts(FeatureContext& context,
                                         const std::vector<WatchedAlert*>& alerts,
                                         std::size_t total, bool is_public);
// Returns the name that everyone who can see the incident may read.
[[nodiscard]] std::string public_name_of(const WatchedAlert& alert);

}  // namespace slack::paging
