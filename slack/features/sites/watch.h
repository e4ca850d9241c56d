// Probes the public addresses, and publishes what has changed. See docs/design/sites.md.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>

#include "slack/domain/sites/addresses.h"
#include "slack/domain/sites/published.h"
#include "slack/runtime/feature/route.h"
#include "slack/runtime/feature/worker.h"

namespace slack::sites {

// Every proxy passes this prefix, because the links in pages have it.
inline constexpr std::string_view kProbePath = "/paging/probe";

[[nodiscard]] RouteResponse answer_probe(FeatureContext& context, const RouteRequest& request);

class AddressWatch final : public work::Ticker {
 public:
  static constexpr std::size_t kProbesAtOnceMax = 8;

  explicit AddressWatch(FeatureContext& context) : context_(context) {}

  [[nodiscard]] std::optional<crdt::Instant> tick() override;

 private:
  struct Probing {
    crdt::Instant due;
    int failures = 0;  // In a row.
    bool is_running = false;
    std::optional<std::string> result{};  // The error, or "". Until the next review.
  };

  // Returns whether there is an address to watch.
  bool review();
  void watch(const Address& address, const PeerFacts& facts, Published& own);
  void probe(const std::string& url, const std::string& key);
  [[nodiscard]] std::chrono::seconds pause_after(const Probing& probing, bool is_witness) const;

  FeatureContext& context_;
  Place place_;  // As of the latest review.
  crdt::Instant review_at_ = crdt::Instant::min();
  bool has_addresses_ = false;
  std::map<std::string, Probing> probings_;  // By URL.
  std::size_t running_ = 0;
};

}  // namespace slack::sites
