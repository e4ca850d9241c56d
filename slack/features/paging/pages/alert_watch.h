// Keeps the firing alerts of the incidents that have any in memory, and assesses them.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "slack/domain/alert/index.h"
#include "slack/domain/alert/model/present_config.h"
#include "slack/domain/alert/model/wording.h"
#include "slack/domain/alert/moment.h"
#include "slack/features/paging/pages/page_store.h"

namespace slack::paging {

struct WatchedAlert {
  alerts::AlertRecord record;  // Without the parts that only its full text needs.
  alerts::Caption caption;
  std::optional<alerts::Routing> routing{};
  std::optional<crdt::Instant> needs_page_since{};
  bool is_unsaved = false;  // The record has collected something that its document lacks.

  bool is_route_outdated = false;  // The configuration has changed since `routing` was set.
  bool is_rerouted = false;        // `routing` has changed since the pager last looked.

  // Both set `routing`.
  const alerts::Routing& route(const alerts::AlertConfig& config);
  [[nodiscard]] alerts::Assessment assess(const alerts::Moment& moment);
};

struct AssessedAlert {
  WatchedAlert* alert = nullptr;
  alerts::Assessment assessment{};
};

[[nodiscard]] bool is_stale_alert(const AssessedAlert& one);

// The alerts of one incident that fire according to their senders.
struct IncidentAlerts {
  std::vector<WatchedAlert*> shown;
  // Another incident shows these now, and this one still has pages of their firing.
  std::vector<WatchedAlert*> moved;
  bool is_complete = true;  // No record is corrupt.
};

class AlertWatch {
 public:
  explicit AlertWatch(FeatureContext& context) : context_(context), index_(context) {}

  [[nodiscard]] FeatureContext& context() const { return context_; }
  [[nodiscard]] alerts::AlertIndex& index() { return index_; }

  // Returns nullptr while the rules are corrupt, unless they have been read before.
  [[nodiscard]] const alerts::AlertConfig* config();
  // REQUIRES config(). The result is valid until the next call of that.
  [[nodiscard]] alerts::Moment moment() { return {context_, *latest_config_, future_times_}; }

  // For a change to an alert's record. Returns the incidents that it can concern.
  [[nodiscard]] std::set<Home> changed(const std::string& key);

  // The alerts are valid until the next call of changed() or set_active().
  [[nodiscard]] IncidentAlerts alerts_in(const Home& incident);

  // An incident is active while it has a firing alert, or pages for one. That survives a restart.
  void set_active(const Home& incident, bool is_active);
  [[nodiscard]] const std::set<Home>& active_incidents();

  // Returns the keys of all firing alerts, and possibly of some closed ones.
  [[nodiscard]] const std::set<std::string>& firing_keys();

  // Returns the firing alerts, other than these, that have the name and the service of one of
  // them. They are valid for as long as those of alerts_in().
  [[nodiscard]] std::vector<WatchedAlert*> namesakes_of(const std::vector<WatchedAlert*>& alerts,
                                                        std::size_t limit);

  // Returns the names of the alerts that fire and can page the schedule, in markup. A private alert
  // is only called that.
  [[nodiscard]] std::vector<std::string> firing_for(const std::string& schedule);
  // Returns the owners_of() all alerts of the home, with "" if one has none. REQUIRES config().
  [[nodiscard]] const std::set<std::string>& owners_in(const Home& home,
                                                       oncall::OnCallSetup& setup);
  // Whether an alert with Routing::lacks_route() fires.
  [[nodiscard]] bool has_unrouted_alert();

  // Sets the page's alerts and its text. Returns false if none of its alerts needs it now.
  bool describe(FoundPage& found);

 private:
  // Returns nullptr unless the alert fires. Fails while its record is corrupt.
  [[nodiscard]] crdt::Result<WatchedAlert*> watched(const std::string& key);
  void forget_name(const WatchedAlert& alert);
  [[nodiscard]] const std::set<std::string>& policies_in(const Home& home);

  FeatureContext& context_;
  alerts::AlertIndex index_;
  const alerts::AlertConfig* latest_config_ = nullptr;
  std::uint64_t routed_generation_ = 0;
  std::map<std::string, WatchedAlert> alerts_;  // By key.
  std::set<std::string> firing_keys_;
  // The keys of `alerts_` by the alerts' names, and the firing keys that may not be among them.
  std::map<std::string, std::set<std::string>> keys_by_name_;
  std::set<std::string> unread_keys_;
  // What the alerts of a home can page, and who owns them. An entry lasts until they or the
  // settings change.
  std::map<Home, std::set<std::string>> policies_;
  std::map<Home, std::set<std::string>> owners_;
  std::uint64_t owners_generation_ = 0;
  std::optional<std::set<Home>> active_;  // A copy of the rows.
  bool has_all_keys_ = false;
  alerts::FutureTimes future_times_;
};

// Returns the teams that own an alert's service, or a policy or a schedule that it pages.
[[nodiscard]] std::set<std::string> owners_of(const alerts::Routing& routing,
                                              oncall::OnCallSetup& setup);

// Returns the incidents that have pages of the alert's firing, and no longer show it. REQUIRES a
// listing.
[[nodiscard]] std::set<std::string> former_incidents(const alerts::AlertRecord& record);

inline constexpr const char* kHiddenAlertName = "A private alert";

// Returns the name that everyone who can see the incident may read.
[[nodiscard]] std::string public_name_of(const WatchedAlert& alert);

}  // namespace slack::paging
