// The settings of the node that the cluster can store. node/config/keys.cc has the local ones.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "slack/runtime/feature/settings_table.h"

namespace node {

using slack::ConfigSection;
using slack::Setting;

inline constexpr const char* kSlackSection = "slack";
inline constexpr const char* kS3Section = "s3";
// With any of these, a peer uses Slack.
inline constexpr std::array kSlackCredentials{"signing_secret", "app_token", "bot_token"};
// A value of slack.enabled in a file. It takes no precedence over the cluster's settings.
inline constexpr const char* kSlackIfConfigured = "auto";
inline constexpr std::int64_t kRetentionDays = 365;
inline constexpr std::int64_t kRetentionDaysMin = 2;
inline constexpr std::int64_t kRetentionDaysMax = 36'500;

[[nodiscard]] const ConfigSection& slack_section();
[[nodiscard]] const ConfigSection& s3_section();
[[nodiscard]] Setting retention_setting();
[[nodiscard]] Setting console_url_setting();

// Takes the host of s3.endpoint. s3.path_style is by default false for AWS, and otherwise true.
[[nodiscard]] bool is_aws_host(std::string_view host);

}  // namespace node
