#include "slack/runtime/hooks/finding.h"

#include <algorithm>

namespace slack {

Finding skipped_parts_finding(const std::string& value, const std::vector<std::string>& reasons) {
  constexpr std::size_t kShownMax = 5;
  std::string text = "Muster does not understand parts of " + value + ", and skips them: ";
  for (std::size_t i = 0; i < std::min(reasons.size(), kShownMax); ++i)
    text.append(i == 0 ? "" : " | ").append(reasons[i]);
  if (reasons.size() > kShownMax)
    text += " | and " + std::to_string(reasons.size() - kShownMax) + " more";
  return {"skipped-setting", text,
          "If a later release stored the value, upgrade this peer. Otherwise, correct the value "
          "with `muster apply`"};
}

Finding failed_check_finding(std::string_view path, const std::string& reason) {
  return {
      "failed-check",
      "The check of " + std::string(path) + " could not run, so it may hide problems: " + reason,
      "Run `muster doctor` again, here or on another peer"};
}

}  // namespace slack
