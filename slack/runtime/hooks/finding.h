// One result of a health check, as `muster doctor` and the console show it.
// docs/guides/troubleshoot.md lists the codes.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace slack {

// When a problem raises a self-alert. Only the peer that has found it decides that.
enum class SelfAlert {
  kIfItLasts,
  kForEachPeer,    // As that, and it is news when a second peer has the problem.
  kAfterADay,      // It is expected for some hours, as during an upgrade.
  kByPaging,       // The page of a self-alert can cause it, so only paging decides when.
  kAsSlackOutage,  // It is one of several effects of that outage, which has one alert.
  kNever,          // A stranger can cause it, or people are told of it in another way.
};

// `message` and `remedy` are sentences without the final period.
struct Finding {
  std::string code;        // Stable, such as "wrong-secret".
  std::string message;     // What is wrong, and its effect.
  std::string remedy;      // What the operator should do.
  bool is_problem = true;  // False for a note: a state that is deliberate, optional or brief.
  // The shared key or the person that it is about, if someone other than an operator can repair it.
  std::string about{};
  SelfAlert self_alert = SelfAlert::kIfItLasts;

  bool operator==(const Finding&) const = default;
};

using Findings = std::vector<Finding>;

[[nodiscard]] inline Finding with_self_alert(SelfAlert when, Finding finding) {
  finding.self_alert = when;
  return finding;
}

// `value` names a stored value, as in "the key K". `reasons` is a result of skipped_parts().
[[nodiscard]] Finding skipped_parts_finding(const std::string& value,
                                            const std::vector<std::string>& reasons);

// For a check whose request to the admin route `path` has failed.
[[nodiscard]] Finding failed_check_finding(std::string_view path, const std::string& reason);

}  // namespace slack
