// Keeps a summary of each firing in this peer's own rows, and removes outdated histories.
//
//   r <inverted start> <alert> <n>  a FiringRow
//   a <alert>                       the keys of the alert's other rows
//   p <first alert> <alert>         present if the two share a page
//   complete                        present once all stored alerts have been read
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "slack/domain/alert/firings.h"
#include "slack/features/history/purger.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/work/key_scan.h"

namespace slack::history {

// The first message of a page that a provider accepted for one person.
struct PagedOne {
  std::string person;
  crdt::WallTime at;
  std::uint64_t id = 0;  // Of the page and the person.
  bool is_quiet = false;

  static auto fields(auto& self) { return std::tie(self.person, self.at, self.id, self.is_quiet); }
};

struct FiringRow {
  std::string alert;
  alerts::AlertHeading heading;
  std::string homes;  // These two are results of join_names().
  std::string policies{};
  crdt::WallTime started{};
  std::optional<crdt::WallTime> ended{};
  std::string ended_by{};
  std::uint64_t count = 1;  // With AlertFiring::removed_before.
  std::vector<PagedOne> paged{};
  std::string acknowledged_by{};
  std::optional<std::chrono::seconds> acknowledged_after{};  // From its first urgent page.
  bool was_worked_on = false;  // A person has added a note, or has passed it on or attached it.

  static auto fields(auto& self) {
    return std::tie(self.alert, self.heading, self.homes, self.policies, self.started, self.ended,
                    self.ended_by, self.count, self.paged, self.acknowledged_by,
                    self.acknowledged_after, self.was_worked_on);
  }
};

class FiringIndex {
 public:
  explicit FiringIndex(FeatureContext& context) : context_(context), purger_(context) {}

  // For a change to the alert's record or its history.
  void changed(const std::string& alert, std::uint64_t row);
  // For a change to a service's pages or its status.
  void service_changed(std::string_view key) { purger_.service_changed(key); }
  // For a purge, and for a change of `keep_ended`.
  void retention_changed() { sweep_at_ = crdt::Instant::min(); }
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const;

  // Changes collect for a while, unless this is called.
  void hurry() { refresh_at_ = crdt::Instant::min(); }
  // Whether it has read all alerts that were stored when it began.
  [[nodiscard]] bool is_complete() const { return is_complete_; }
  [[nodiscard]] bool is_current() const {
    return is_complete_ && changed_.empty() && stale_.empty();
  }
  [[nodiscard]] crdt::Instant tick();

  // Returns up to `count` rows with their positions, the latest first. `after` is "" or a position.
  [[nodiscard]] std::vector<std::pair<std::string, FiringRow>> read(const std::string& after,
                                                                    std::size_t count);

 private:
  void back_fill();
  void sweep();
  void refresh(const std::string& alert);
  // Returns the alerts that read a page from this one's history.
  [[nodiscard]] std::set<std::string> sharers_of(const std::string& alert) const;

  FeatureContext& context_;
  AlertPurger purger_;
  // A round takes the changed alerts, and adds those that share their pages. Each set has the
  // oldest log row that it stands for.
  std::set<std::string> changed_;
  std::set<std::string> stale_;
  std::optional<std::uint64_t> changed_row_;
  std::optional<std::uint64_t> stale_row_;
  crdt::Instant refresh_at_ = crdt::Instant::max();
  work::KeyScan scan_{documents::kAlertPrefix};
  bool is_complete_ = false;
  bool is_marked_ = false;  // A row says so.
  crdt::Instant sweep_at_ = crdt::Instant::min();
  std::optional<std::string> swept_;  // A position, during a sweep.
  std::chrono::seconds keep_{0};
};

}  // namespace slack::history
