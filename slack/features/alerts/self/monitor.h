// Raises and resolves the self-alerts. docs/design/alerts.md states the rules.
//
// Any peer that sees a cause raises its alert, and becomes its *witness*. The alert resolves only
// when it has no witness left, so peers that disagree do not raise and resolve it in turns.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "slack/features/alerts/front/intake_setup.h"
#include "slack/features/alerts/heartbeats/cut_off_page.h"
#include "slack/features/alerts/self/causes.h"
#include "slack/features/alerts/self/episodes.h"
#include "slack/features/alerts/self/uptime.h"
#include "slack/runtime/feature/worker.h"

namespace slack::alerts {

class SelfMonitor final : public work::Worker {
 public:
  // The arguments must outlive it.
  SelfMonitor(IntakeSetup& setup, const PagingHealthSource& paging, CutOffPage& cut_off_page)
      : setup_(setup), context_(setup.context()), paging_(paging), cut_off_page_(cut_off_page) {}

  [[nodiscard]] work::Prefixes follows() const override;
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  // Each review reads all episodes.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

  // For a change to any alert.
  void record_changed(const AlertRecord& record);

  [[nodiscard]] Withheld why_withheld() const { return why_withheld_; }

 private:
  struct Memory {
    bool has_seen_cause = false;  // Since this peer started.
    std::optional<crdt::Instant> unwitnessed_since{};
    std::string reported{};  // What this peer last reported, apart from the wording.
  };

  // One examination of one alert.
  struct Case {
    const std::string& key;
    const AlertRecord& record;
    TroubleEpisode& episode;
    Memory& memory;
  };

  void review_soon();
  void review();
  [[nodiscard]] std::map<std::string, Trouble> find_troubles();
  void share_page(const std::string& key, Trouble& trouble);
  void uphold(const Case& one, const Trouble& trouble);
  void withdraw(const Case& one);
  void end(const Case& one);
  [[nodiscard]] bool has_witness(const TroubleEpisode& episode) const;
  // Returns whether `time` has come, and otherwise plans a review for then.
  [[nodiscard]] bool reached(crdt::Instant time);
  [[nodiscard]] std::chrono::seconds turn() const;
  bool report(const AlertEvent& event);

  IntakeSetup& setup_;
  FeatureContext& context_;
  const PagingHealthSource& paging_;
  CutOffPage& cut_off_page_;
  TroubleCauses causes_{context_};
  Uptime uptime_{context_};
  std::map<std::string, Memory> memories_;  // By key.
  crdt::Instant review_at_ = crdt::Instant::min();
  crdt::Instant returned_at_ = crdt::Instant::min();  // From being cut off.
  std::optional<crdt::Instant> started_at_;
  // These are as of the latest review.
  std::string name_;
  PeerFacts facts_;
  crdt::Instant due_at_;  // When something that it waits for is due.
  std::uint64_t log_head_ = 0;
  std::pair<std::size_t, bool> view_;  // How many peers it reaches, and whether it is returning.
  Withheld why_withheld_ = Withheld::kNot;
};

}  // namespace slack::alerts
