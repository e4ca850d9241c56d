// Makes the pages of each incident and service agree with what its alerts need: starts, holds and
// stops them.
//
// Every peer does this for every incident with a firing alert. Peers that act on the same state
// start the same page, so they only take turns to avoid needless writes.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "slack/domain/incident/model/firing_alerts.h"
#include "slack/features/paging/escalate/history_keeper.h"
#include "slack/features/paging/escalate/rechecks.h"
#include "slack/features/paging/escalate/turns.h"
#include "slack/features/paging/escalate/upkeep.h"
#include "slack/features/paging/pages/alert_watch.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/work/queue.h"

namespace slack::paging {

class AlertPager final : public work::Worker {
 public:
  AlertPager(PageStore& store, AlertWatch& watch, const Turns& turns);

  [[nodiscard]] work::Prefixes follows() const override;
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  // After a start, it examines every home that has an active alert.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

  // The sums over all incidents. They have no names.
  [[nodiscard]] FiringAlerts totals() const;
  [[nodiscard]] bool may_have_unattended(const Home& home) const;
  // Returns the incidents and services with an alert whose pages have gone to one of these ids.
  [[nodiscard]] std::vector<Home> homes_paging(const std::set<std::string>& ids) const;

  // Called after each examination of an incident or a service, with its firing alerts.
  std::function<void(const Home& home, const std::vector<AssessedAlert>& firing)> on_survey;

 private:
  // Between two examinations of an incident, so that they take a small part of the peer's time.
  static constexpr std::chrono::microseconds kRestPerAlert{50};

  struct Memory {
    FiringAlerts firing;
    std::set<std::string> paged;
    KeysRead keys_read;
    bool has_unattended = true;  // Also if that is not known yet.
    bool is_in_window = false;   // A page is held, or an alert matches a window.
    crdt::Instant rests_until = crdt::Instant::min();
    crdt::Instant scheduled_at;  // For a change, and not for a time.
    bool has_changed = false;    // Its document, since it was last examined.
    std::string newest_page;
    crdt::Instant newest_page_seen_at;
    std::optional<crdt::Instant> has_needless_page_since;
    std::optional<crdt::Instant> has_newcomer_since;
    std::optional<crdt::Instant> has_stale_summary_since;
    std::optional<crdt::Instant> has_silent_alert_since;
    std::optional<crdt::Instant> has_unsaved_alert_since;
  };

  // The alerts that get one page.
  struct Batch {
    alerts::PageNeed need;
    std::string rooms;  // See PageAlerts.
    std::vector<WatchedAlert*> alerts{};
    std::vector<crdt::WallTime> follows{};  // For each alert. See PageEntry.
    crdt::Instant since = crdt::Instant::max();
  };

  // What the alerts of one incident need.
  struct Survey {
    FiringAlerts firing;
    std::map<std::string, Batch> batches;
    std::map<std::string, alerts::KeptPage> kept;  // By page.
    std::vector<AssessedAlert> assessed;
    std::vector<const WatchedAlert*> closed;
    std::vector<WatchedAlert*> unsaved;
    PageUses uses;
    std::vector<WatchedAlert*> silent;  // For longer than their service allows.
    // The other incidents that have pages of these alerts, or that alerts have moved to.
    std::set<std::string> related;
    std::set<std::string> services;  // Those whose entries the assessments have read.
    std::optional<crdt::WallTime> changes_at;
    bool is_complete = true;
    bool has_unattended = false;
    bool has_moved = false;
    bool is_in_window = false;

    void keep(const alerts::KeptPage& page);
    void look_again_at(crdt::WallTime time);
  };

  void setup_changed(std::string_view key);
  void record_changed(const std::string& key);
  void incident_changed(const Home& incident);
  void schedule(const Home& id);
  // Examines the home if one of its alerts has another route, or is or was in a window.
  void screen(const Home& id, const alerts::Moment& moment);
  void examine(const Home& id);
  void plan_recheck(const Home& id, const Survey& survey, OnCallSetup& setup);
  [[nodiscard]] Survey survey(const Home& id, const alerts::Moment& moment);
  static void add_moved(Survey& survey, const Home& id, WatchedAlert& alert,
                        const alerts::Moment& moment);
  void add_needs(Survey& survey, WatchedAlert& alert, const alerts::Assessment& assessment) const;
  // Returns whether the records have all that the pages know.
  [[nodiscard]] bool save_records(const Home& id, const Survey& survey,
                                  const alerts::Moment& moment);
  void settle_pages(const alerts::IncidentFacts& incident, const Survey& survey);
  void start_pages(const alerts::IncidentFacts& incident, const Survey& survey, OnCallSetup& setup);
  void ring_newcomers(const alerts::IncidentFacts& incident, const Survey& survey,
                      OnCallSetup& setup);
  void start_page_for(const Home& id, const Batch& batch, const Survey& survey, OnCallSetup& setup);
  // Returns false if the store failed.
  [[nodiscard]] bool name_page_in_records(const PageRef& ref, const Batch& batch);
  void tidy_up(const alerts::IncidentFacts& home, const Survey& survey,
               const alerts::Moment& moment);
  void store_summary(const Home& id, const FiringAlerts& firing);
  // Returns true once `is_due` has held for `wait`. `since` is kept for that purpose.
  [[nodiscard]] bool has_been_due(const Home& id, bool is_due, std::optional<crdt::Instant>& since,
                                  Turns::Wait wait);

  PageStore& store_;
  FeatureContext& context_;
  AlertWatch& watch_;
  const Turns& turns_;
  HistoryKeeper history_{context_, turns_};
  work::Queue<Home, Memory> queue_;
  work::Queue<Home> unscreened_{context_, {.items_per_pass = 64, .rests = true}};
  bool must_screen_ = false;
  std::optional<crdt::Instant> started_at_;
  crdt::Instant cut_off_at_ = crdt::Instant::min();  // When this peer was last cut off.
  Rechecks rechecks_{context_};
};

}  // namespace slack::paging
