// The shared key that names the users.json to follow. See docs/reference/configuration.md.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "slack/base/json/read_value.h"
#include "slack/runtime/feature/documents.h"
#include "slack/workspace/feature/slack_services.h"

namespace slack::persona {

inline constexpr std::string_view kFollowKey = "incident/personas";
inline const std::string kFollowDocument = documents::kShared.key(kFollowKey);

struct FollowSource {
  std::string bucket;
  std::string key;
  std::string team{};  // Empty selects the file's workspace, or else the default one.
  std::chrono::seconds every{60};

  [[nodiscard]] std::string url() const { return "s3://" + bucket + '/' + key; }
  // Empty, or ends with a slash.
  [[nodiscard]] std::string folder() const { return key.substr(0, key.rfind('/') + 1); }

  bool operator==(const FollowSource&) const = default;
};

// `value` is a URL or an object. Returns nothing for a value that names no file.
[[nodiscard]] std::optional<FollowSource> read_follow_source(const ValueReader& value);
[[nodiscard]] crdt::Result<std::optional<FollowSource>> stored_follow_source(
    FeatureContext& context);

}  // namespace slack::persona
