// What must hold for any response of another server. The property test and the fuzzer share it.
#pragma once

#include <string>
#include <string_view>

#include "slack/base/text/utf8.h"
#include "slack/runtime/feature/refusal.h"

namespace tests {

// Returns the broken law, or "".
inline std::string broken_refusal_law(std::string_view body) {
  const std::string reason = slack::reason_in(body, {"s3cr3t"});
  if (reason.size() > slack::kReasonBytesMax) return "a reason is short";
  if (slack::to_valid_utf8(reason) != reason) return "a reason is text";
  if (reason.find_first_of("\n\r\x1b<>\"") != reason.npos) return "a reason is one inert line";
  return !reason.contains("s3cr3t") ? "" : "a reason has no secret";
}

}  // namespace tests
