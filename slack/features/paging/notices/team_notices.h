// Tells a team's managers of the changes that others have made to what the team depends on.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "slack/features/paging/send/outboxes.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/worker.h"

namespace slack::paging {

class TeamNotices final : public work::Worker {
 public:
  TeamNotices(FeatureContext& context, Outboxes& outboxes)
      : context_(context), outboxes_(outboxes) {}

  [[nodiscard]] work::Prefixes follows() const override { return {documents::kTeamNews.prefix}; }
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  // The first tick reads the news.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

 private:
  FeatureContext& context_;
  Outboxes& outboxes_;
  std::set<std::string> queued_;  // The ids of the stored news.
  bool has_news_ = true;
};

}  // namespace slack::paging
