// The settings of the node that the cluster can store. node/config/keys.cc has the local ones.
#pragma once

#include <cstdint>
#include <string_view>

#include "slack/runtime/feature/settings_table.h"

namespace node {

inline constexpr const char* kSlackSection = "slack";
inline constexpr const char* kS3Section = "s3";
// A value of slack.enabled in a file. It takes no precedence over the cluster's settings.
inline constexpr const char* kSlackIfConfigured = "auto";
inline constexpr std::int64_t kRetentionDays = 365;
inline constexpr std::int64_t kRetentionDaysMin = 2;
inline constexpr std::int64_t kRetentionDaysMax = 36'500;

[[nodiscard]] const slack::ConfigSection& slack_section();
[[nodiscard]] const slack::ConfigSection& s3_section();
[[nodiscard]] slack::Setting retention_setting();
[[nodiscard]] slack::Setting console_url_setting();

// Takes the host of s3.endpoint. s3.path_style is by default false for AWS, and otherwise true.
[[nodiscard]] bool is_aws_host(std::string_view host);

}  // namespace node
