// What another server says when it refuses a request. A peer sets HttpResult::reason with these.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "slack/runtime/feature/http_call.h"

namespace slack {

inline constexpr std::size_t kReasonBytesMax = 200;

// Returns HttpCall::secrets, and the credentials in the call's address, headers, form and login.
[[nodiscard]] std::vector<std::string> secrets_of(const HttpCall& call);

// Takes the body of a response, in JSON, HTML or plain text, or the reply of a mail server. Returns
// its message as one short line without the secrets. The result has no quotation marks or angle
// brackets, so that it stays text in any markup.
[[nodiscard]] std::string reason_in(std::string_view body, const std::vector<std::string>& secrets);

// Appends the result's reason, if it has one, as in: HTTP 400: "the number is not verified"
[[nodiscard]] std::string with_reason(std::string error, const HttpResult& result);
// The inverse. A reason can differ each time, for example in the id of the request.
[[nodiscard]] std::string_view without_reason(std::string_view error);

}  // namespace slack
