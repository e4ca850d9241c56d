// The steps of the self-test, in the order in which they run. See docs/guides/selftest.md.
#pragma once

#include <memory>
#include <set>
#include <string_view>
#include <vector>

#include "slack/domain/alert/own_pages.h"
#include "slack/workspace/feature/slack_feature.h"
#include "slack/workspace/selftest/step.h"

namespace slack::selftest {

// What the other features ask of Slack.
struct AppNeeds {
  std::set<std::string_view> scopes{};
  std::set<std::string_view> events{};
  std::vector<SlackSample> samples{};
};

using Script = std::vector<Section>;

[[nodiscard]] Script make_script(const AppNeeds& app, bool has_slack,
                                 const std::shared_ptr<alerts::PageDirectory>& pages);

// The parts of a script. Each is defined in the file that the comment names.

// account_steps.cc
[[nodiscard]] Section account_steps();
[[nodiscard]] Section scope_steps(const std::set<std::string_view>& scopes);
[[nodiscard]] Section list_steps();
[[nodiscard]] Section persona_steps();
// channel_steps.cc
[[nodiscard]] Section channel_steps(bool is_private);
[[nodiscard]] Section direct_steps();
[[nodiscard]] Section cleanup_steps();

}  // namespace slack::selftest
