#include "slack/persona/follow/source.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/feature/shared_config.h"
#include "slack/inbound/slash_command.h"
#include "slack/json/json_reader.h"
#include "slack/json/value_reader.h"
#include "slack/text/ascii.h"
#include "slack/text/typed_text.h"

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

crdt::Result<std::optional<FollowSource>> parse_follow_source(std::string_view json) {
  const auto value = parse_json(json);
  if (!value) return crdt::Error("$: invalid JSON");
  if (value->is_null() || *value == nlohmann::json::object()) return std::optional<FollowSource>();
  std::optional<crdt::Error> error;
  ValueReader root(*value, error);
  FollowSource source;
  if (value->is_string()) {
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
  if (error) return *error;
  return std::optional(source);
}

crdt::Result<std::optional<FollowSource>> stored_follow_source(FeatureContext& context) {
  const auto document = context.copy_of(std::string(kFollowDocument));
  if (!document) return document.error();
  return parse_follow_source(config_value(*document));
}

}  // namespace slack::persona
