#include "node/cli/app/onboard_report.h"

#include <algorithm>
#include <iostream>
#include <nlohmann/json.hpp>

#include "node/cli/common/command.h"
#include "node/core/display_text.h"
#include "node/os/log.h"
#include "slack/base/json/json_reader.h"

namespace node::cli {
namespace {

using nlohmann::json;

json onboard_json(const OnboardReport& report) {
  json failures = json::array();
  for (const auto& [pair, reason] : report.failures) {
    failures.push_back({{"user", pair.user}, {"emoji", pair.emoji}, {"reason", reason}});
  }
  return {{"team", report.team},
          {"dry_run", report.dry_run},
          {"users", report.users},
          {"pairs", report.pairs},
          {"changed", report.changed ? json(*report.changed) : json()},
          {"local_pictures", report.local_pictures},
          {"uploaded", report.uploaded},
          {"fetching", report.fetching},
          {"pending", report.pending},
          {"consent_url", report.consent_url},
          {"failures", failures},
          {"warnings", report.warnings}};
}

void print_pending_users(const OnboardReport& report) {
  constexpr std::size_t kPendingShownMax = 50;
  const std::size_t count = report.pending.size();
  std::cout << plural(count, "user") << " pending consent:";
  for (std::size_t i = 0; i < std::min(count, kPendingShownMax); ++i) {
    std::cout << " " << escape_control(report.pending[i]);
  }
  std::cout << (count > kPendingShownMax ? " ... (--json lists all)\n" : "\n");
  if (report.consent_url.empty()) {
    std::cout << "Users cannot consent until OAuth is configured. Run muster setup --personas.\n";
  } else {
    std::cout << "Consent link: " << escape_control(report.consent_url) << "\n";
  }
}

void print_onboard_text(const OnboardReport& report) {
  std::cout << "Read " << plural(report.users, "user") << ", " << plural(report.pairs, "pair")
            << " and " << plural(report.local_pictures, "local picture") << ".\n";
  if (!report.changed) {
    std::cout << (report.failures.empty() ? "The files are valid. No peer has confirmed them. "
                                          : "")
              << "Nothing was changed.\n";
    return;
  }
  std::cout << (report.dry_run ? "Dry run: would change " : "Changed ")
            << plural(*report.changed, "pair")
            << (report.dry_run ? " and upload " : " and uploaded ")
            << plural(report.uploaded, "picture") << " in " << escape_control(report.team) << ".\n";
  if (report.fetching > 0) {
    std::cout << "The cluster is still fetching " << plural(report.fetching, "picture")
              << "; see muster personas list.\n";
  }
  if (!report.pending.empty()) print_pending_users(report);
}

}  // namespace

void print_onboard_report(const OnboardReport& report, bool as_json) {
  if (as_json) {
    // A reason may contain a path, which need not be UTF-8.
    std::cout << slack::json_text(onboard_json(report)) << "\n";
    return;
  }
  print_onboard_text(report);
  for (const std::string& warning : report.warnings) {
    std::cerr << "Warning: " << escape_control(warning) << ".\n";
  }
  for (const auto& [pair, reason] : report.failures) failed(crdt::Error(pair.describe(reason)));
}

}  // namespace node::cli
