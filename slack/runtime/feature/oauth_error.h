// The error codes of OAuth that may be shown. Any other text could quote the request's secrets.
#pragma once

#include <string>
#include <string_view>

namespace slack {

// Returns ", CODE" for a code of RFC 6749 or RFC 6750, and otherwise "".
[[nodiscard]] inline std::string oauth_error_suffix(const std::string& code) {
  for (const std::string_view known :
       {"invalid_request", "invalid_client", "invalid_grant", "unauthorized_client",
        "unsupported_grant_type", "invalid_scope", "access_denied", "server_error",
        "temporarily_unavailable", "invalid_token", "insufficient_scope"}) {
    if (code == known) return ", " + code;
  }
  return "";
}

}  // namespace slack
