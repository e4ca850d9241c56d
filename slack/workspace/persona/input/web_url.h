// Validates a URL that a person typed.
#pragma once

#include <string>
#include <string_view>

#include "crdt/base/result.h"

namespace slack::persona {

// Accepts https://, and http:// if the host is a loopback address. Returns the URL with its scheme
// in lower case, and with spaces and non-ASCII bytes after the host percent-encoded. Errors do not
// quote the URL, which may contain a secret.
[[nodiscard]] crdt::Result<std::string> parse_web_url(std::string_view text);

}  // namespace slack::persona
