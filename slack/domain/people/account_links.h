// Keeps the links between handles and Slack accounts current. See people_list.h.
//
// Every peer derives the same links from the same entries, so all of them may write.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "slack/domain/people/people_list.h"
#include "slack/runtime/feature/worker.h"

namespace slack::users {

class AccountLinks final : public work::Worker {
 public:
  explicit AccountLinks(FeatureContext& context) : context_(context) {}

  [[nodiscard]] work::Prefixes follows() const override;
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  // Each tick finishes all of its work.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

 private:
  // `name` is that of an entry in `people`.
  void entry_changed(const std::string& name);
  void update();
  // Returns the active Slack accounts with this hash_of_mail().
  [[nodiscard]] std::set<std::string> accounts_with(const std::string& mail_hash) const;
  void store(const std::string& id, const std::string& link);

  FeatureContext& context_;
  std::set<std::string> changed_entries_;
  std::set<std::string> changed_accounts_;  // Slack has said something new about these users.
};

}  // namespace slack::users
