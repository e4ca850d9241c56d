// Reads each workspace's member list once a day. Only the owner calls Slack.
#pragma once

#include <chrono>
#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "slack/domain/people/people_list.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/worker.h"
#include "slack/workspace/feature/workspaces.h"

namespace slack::directory {

inline constexpr std::string_view kDirectoryOwnerKey = "directory";

class MemberList final : public work::Worker {
 public:
  // Of one workspace. Further members are stored once they take part in an incident.
  static constexpr std::size_t kMembersMax = 5'000;
  // Of one workspace. Further deactivated users are stored once the on-call settings name them.
  static constexpr std::size_t kLeaversMax = 5'000;
  // A cluster that only serves Slack is in no hurry, and has other calls to make after a start.
  static constexpr std::chrono::minutes kFirstRoundAfter{10};

  explicit MemberList(FeatureContext& context) : context_(context) {}

  [[nodiscard]] work::Prefixes follows() const override {
    return {documents::kSignIns.prefix, users::kPeopleEntries};
  }
  bool changed(const work::Change&) override {
    hurry();
    return true;
  }
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  // A change only brings the first round forward.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

 private:
  // Starts the first round now, because names may soon be needed without Slack.
  void hurry();
  void start_round();
  void read_page();
  void take_page(const ApiOutcome& outcome);
  // `is_named` says whether the on-call settings name the user.
  void take_user(const std::string& workspace, const nlohmann::json& user, bool is_named);

  FeatureContext& context_;
  Workspaces workspaces_{context_};
  std::optional<crdt::Instant> next_round_;  // Absent until the first tick.
  bool hurried_ = false;
  bool calling_ = false;
  std::vector<std::string> unread_;  // The workspaces of this round. The last is being read.
  std::string cursor_;
  std::size_t members_ = 0;     // Read so far from that workspace.
  std::size_t leavers_ = 0;     // The same, for its deactivated users.
  bool has_addresses_ = false;  // Whether one of those members had an e-mail address.
};

}  // namespace slack::directory
