// Tells whether an emoji exists in a workspace, from the standard table and Slack's emoji.list.
//
// Only a recent list from Slack can show that an emoji is missing. Without one, the emoji is
// unchecked, because it may be a custom one.
#pragma once

#include <chrono>
#include <functional>
#include <list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "slack/runtime/feature/worker.h"
#include "slack/workspace/feature/slack_services.h"

namespace slack::persona {

enum class EmojiVerdict { kExists, kMissing, kUnchecked, kPending };

class EmojiCatalog final : public work::Ticker {
 public:
  // For a new pair. Nobody adds an emoji to Slack and enters a pair for it in less time.
  static constexpr std::chrono::seconds kFresh{5};
  static constexpr std::chrono::minutes kRecheck{5};  // For an emoji that was checked before.
  static constexpr std::size_t kWarningsMax = 20;     // Per review.

  using OnWarnings = std::function<void(std::vector<std::string>)>;

  explicit EmojiCatalog(FeatureContext& context) : context_(context) {}

  // `key` is a result of parse_pair_key(). Returns kMissing only from a list within `age_max`.
  // After kPending, ask again.
  [[nodiscard]] EmojiVerdict check(const std::string& installation, const std::string& key,
                                   std::chrono::seconds age_max);

  // Describes the keys that are missing or unchecked. Waits a few seconds for Slack if necessary.
  void review(const std::string& installation, std::set<std::string> keys, OnWarnings done);
  // Finishes reviews. Returns the next deadline.
  [[nodiscard]] std::optional<crdt::Instant> tick() override;

 private:
  struct EmojiList {
    std::set<std::string> emoji;
    std::string error;  // Why Slack did not list them.
    crdt::Instant answered_at = crdt::Instant::min();
    bool running = false;
  };

  struct Review {
    std::string installation;
    std::set<std::string> keys;
    OnWarnings done;
    crdt::Instant until;
  };

  void fetch(const std::string& installation);
  void fetch_list(const std::string& installation);
  void record(const std::string& installation, std::set<std::string> emoji, std::string error);
  void finish_reviews();
  [[nodiscard]] bool try_finish(const Review& review);

  FeatureContext& context_;
  std::map<std::string, EmojiList> lists_;  // By installation.
  std::list<Review> reviews_;
};

}  // namespace slack::persona
