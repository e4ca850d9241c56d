#include "slack/workspace/persona/follow/source.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/ids/slack_id.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::persona {
namespace {

constexpr std::size_t kFollowUrlCharsMax = 1'000;  // An S3 key has at most 1,024 bytes.

void read_follow_url(const ValueReader& value, FollowSource& source) {
  constexpr std::string_view kScheme = "s3://";
  const std::string url = value.text(1, kFollowUrlCharsMax);
  const std::string rest = to_lower(url).starts_with(kScheme) ? url.substr(kScheme.size()) : "";
  source.bucket = rest.substr(0, rest.find('/'));
  source.key = rest.substr(std::min(source.bucket.size() + 1, rest.size()));
  if (source.key.empty() || source.key.ends_with('/')) source.key += "users.json";
  if (source.bucket.size() < 3 || !is_name(source.bucket) ||
      std::ranges::any_of(url, [](char c) { return is_control(c); }))
    value.fail("expected a URL such as s3://bucket/users.json");
}

}  // namespace

std::optional<FollowSource> read_follow_source(const ValueReader& value) {
  if (!value.present() || value.json() == nlohmann::json::object()) return std::nullopt;
  ValueReader root = value;
  FollowSource source;
  if (root.json().is_string()) {
    read_follow_url(root, source);
  } else {
    root.expect_keys({"follow", "team", "every_seconds"});
    read_follow_url(root["follow"], source);
    source.every = root.seconds_or("every_seconds", source.every, 1, 3'600);
    if (root.has("team")) {
      const auto team = parse_id(root.trimmed_or("team", ""), "TE");
      if (!team) root.fail("team", team.error().message);
      if (team) source.team = *team;
    }
  }
  // Without its workspace, the file would change the profiles of another.
  if (root["team"].has_skipped_part()) return std::nullopt;
  return source;
}

crdt::Result<std::optional<FollowSource>> stored_follow_source(FeatureContext& context) {
  const auto document = context.copy_of(std::string(kFollowDocument));
  if (!document) return document.error();
  return parse_stored(config_value(*document), read_follow_source);
}

}  // namespace slack::persona
