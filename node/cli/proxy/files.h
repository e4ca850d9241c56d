// Writes the configuration of Caddy or HAProxy from the templates in this folder.
#pragma once

#include <map>
#include <string>

#include "node/cli/proxy/layout.h"

namespace node::cli {

[[nodiscard]] std::string caddy_file(const ProxyLayout& layout);
[[nodiscard]] std::string haproxy_file(const ProxyLayout& layout);

// The proxies' files in node/deploy, by name. A test keeps those up to date.
[[nodiscard]] std::map<std::string, std::string> shipped_proxy_files();

}  // namespace node::cli
