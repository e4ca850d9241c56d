// The result of the last poll. It is replicated, so that every peer can show it.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "slack/runtime/feature/backlog.h"
#include "slack/runtime/feature/route.h"
#include "slack/runtime/hooks/finding.h"
#include "slack/workspace/feature/slack_services.h"

namespace slack::persona {

inline constexpr std::string_view kFollowRoute = "/personas/follow";

// The first few of any number of messages.
struct MessageSample {
  std::size_t count = 0;
  std::vector<std::string> first{};

  void add(std::string_view message);
  static auto fields(auto& self) { return std::tie(self.count, self.first); }
  bool operator==(const MessageSample&) const = default;
};

struct FollowReport {
  std::string url{};    // Empty if no file is followed.
  std::string error{};  // Why the file in the bucket is not applied.
  // The rest describes the last file that was applied.
  std::string etag{};
  crdt::WallTime applied_at{};  // The epoch if there was none.
  std::size_t users = 0;
  std::size_t pairs = 0;
  MessageSample problems{};       // The pairs that are not completely applied.
  MessageSample missing_emoji{};  // One message for each emoji.

  static auto fields(auto& self) {
    return std::tie(self.url, self.error, self.etag, self.applied_at, self.users, self.pairs,
                    self.problems, self.missing_emoji);
  }
  bool operator==(const FollowReport&) const = default;
};

// Returns the report about the file that the cluster follows now.
[[nodiscard]] FollowReport read_follow_report(FeatureContext& context);
// Stores the report if it differs, and logs what is new in it.
void publish_follow_report(FeatureContext& context, FollowReport report);

[[nodiscard]] RouteResponse follow_response(const FollowReport& report);
[[nodiscard]] std::vector<Gauge> follow_gauges(const FollowReport& report);
// Takes the body of follow_response().
[[nodiscard]] Findings check_followed_file(const nlohmann::json& response);

}  // namespace slack::persona
