// Lists the alerts of each incident, in a feature's own unreplicated rows.
#pragma once

#include <string>
#include <vector>

#include <cstdint>
#include <string_view>
#include "slack/domain/alert/model/record.h"
#include "slack/domain/alert/model/scope.h"
#include "slack/domain/incident/vocabulary/home.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/work/key_scan.h"

namespace slack::alerts {

// Stands for one of a sender's alerts, in whichever group it lists it.
[[nodiscard]] std::uint64_t identity_of(std::string_view actor, std::string_view token,
                                        std::uint64_t fingerprint);

class AlertIndex {
 public:
  struct Row {
    std::string incident;  // A name.
    std::string key;       // Of the alert's record.
  };

  explicit AlertIndex(FeatureContext& context) : context_(context) {}

  void add(const Row& row) const;
  void remove(const Row& row) const;
  // Includes the rows of the incidents that were merged into this one.
  [[nodiscard]] std::vector<Row> rows_of(const Home& incident) const;

  // These keep the firing alerts of groups under two numbers: their ReportPattern::group_source,
  // and their identity_of().
  void set_in_group(std::uint64_t source, const std::string& key, bool is_member) const;
  void set_in_groups(const AlertRecord& record, bool is_member) const;
  [[nodiscard]] std::vector<std::string> keys_in_group(std::uint64_t source,
                                                       std::size_t count_max = SIZE_MAX) const;

  // A store has no index after an upgrade or a restore. Until is_complete(), this returns the next
  // few of the documents below alert/, which the caller must treat as changed.
  [[nodiscard]] std::vector<std::string> next_unindexed();
  [[nodiscard]] bool is_complete() const { return complete_; }

 private:
  FeatureContext& context_;
  work::KeyScan scan_{documents::kAlertPrefix};
  bool complete_ = false;
  bool is_marked_ = false;  // A row says that it is complete.
};

}  // namespace slack::alerts
