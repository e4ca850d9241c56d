// Limits how many messages one person gets through one provider.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>

#include "slack/features/paging/pages/page_store.h"

namespace slack::paging {

// Test pages and sign-in links must not use up the messages that real pages need.
enum class Cap { kPages, kTests, kSignIns };

// Texts and calls cost money, so their caps hold across peers. Returns how long the next one must
// wait, or nothing if it may be sent now. Other providers have a cap only for sign-in links.
[[nodiscard]] std::optional<std::chrono::milliseconds> wait_for_cap(FeatureContext& context,
                                                                    const Recipient& recipient,
                                                                    Cap kind = Cap::kPages);
void count_toward_cap(FeatureContext& context, const Recipient& recipient, Cap kind = Cap::kPages);

// Slows down the messages of a storm, so that pages collect and are bundled.
class StormPace {
 public:
  [[nodiscard]] bool admits(const std::string& lane, crdt::Instant now);
  void count(const std::string& lane, crdt::Instant now) { sent_.emplace_back(now, lane); }

 private:
  std::deque<std::pair<crdt::Instant, std::string>> sent_;  // Within the last minute.
};

}  // namespace slack::paging
