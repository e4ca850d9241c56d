// Reads the keys of an EC2 instance profile from the instance metadata service, version 2.
#pragma once

#include <string>
#include <string_view>

#include "node/net/web_client.h"
#include "node/s3/key_cache.h"

namespace node {

// Parses the list of an instance's roles, which has one entry.
[[nodiscard]] S3Result<std::string> parse_instance_role(std::string_view text);

[[nodiscard]] S3Result<AwsKeys> parse_instance_keys(std::string_view json);

// Calls `on_keys` once. `web` must not use a proxy.
void fetch_instance_keys(WebClient& web, const std::string& endpoint, OnAwsKeys on_keys);

}  // namespace node
