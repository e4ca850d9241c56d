// The writes that must follow a change to the on-call setup.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/worker.h"

namespace slack::paging {

// See changes::carry_across_renames().
class RenameUpkeep final : public work::Worker {
 public:
  explicit RenameUpkeep(FeatureContext& context) : context_(context) {}

  [[nodiscard]] work::Prefixes follows() const override;
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  // Each tick finishes all of its work.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

 private:
  FeatureContext& context_;
  std::set<std::string> changed_keys_;
};

// Creates the key for links once someone can be paged, and removes the own contacts of a person
// whose entry has replaced them.
class ContactUpkeep final : public work::Worker {
 public:
  explicit ContactUpkeep(FeatureContext& context) : context_(context) {}

  [[nodiscard]] work::Prefixes follows() const override;
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return first_row_; }

 private:
  FeatureContext& context_;
  std::optional<std::uint64_t> first_row_;  // Of the changes since the last tick.
  std::set<std::string> changed_people_;
};

}  // namespace slack::paging
