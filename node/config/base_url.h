// Validates and normalizes a configured URL to which paths are appended.
#pragma once

#include <string>
#include <string_view>

#include "crdt/base/result.h"

namespace node {

struct BaseUrl {
  std::string text;      // Scheme and host in lower case, without a default port or trailing slash.
  std::string host;      // An IPv6 address keeps its brackets.
  bool numeric = false;  // The host is an IP address.
  bool secure = false;   // It uses HTTPS or stays on loopback.
};

// Accepts http:// and https:// URLs without credentials, query or fragment. The error does not
// quote the URL, which might contain a password.
[[nodiscard]] crdt::Result<BaseUrl> parse_base_url(std::string_view text);

// These return the normal spelling of the settings site.name and site.url.
[[nodiscard]] crdt::Result<std::string> parse_site_name(std::string_view text);
[[nodiscard]] crdt::Result<std::string> parse_site_url(std::string_view text);

}  // namespace node
