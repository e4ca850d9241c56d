// Messages and views that the self-test shows to Slack, in order to learn whether it accepts them.
#pragma once

#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "slack/runtime/feature/context.h"

namespace slack {

struct SlackSample {
  std::string_view name;
  // Uses the production code to draw it at its largest. Returns null if settings are unreadable.
  nlohmann::json (*draw)(FeatureContext&) = nullptr;
};

// Returns plain text of this many characters, some of which need escapes or several bytes.
[[nodiscard]] inline std::string sample_text(std::size_t chars) {
  constexpr std::string_view kUnit = "Caf\u00E9 \"db\" <1> & \U0001F525 full ";
  constexpr std::size_t kUnitChars = 23;
  std::string text;
  for (; chars > kUnitChars; chars -= kUnitChars) text += kUnit;
  return text.append(chars, 'x');
}

}  // namespace slack
