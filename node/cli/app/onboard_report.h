// The result of `muster onboard`.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace node::cli {

struct PairRef {
  std::string user;
  std::string emoji;

  // Prefixes `text` with the user and the emoji.
  [[nodiscard]] std::string describe(const std::string& text) const {
    return "user " + user + ", emoji " + emoji + ": " + text;
  }
};

struct PictureFailure {
  PairRef pair;
  std::string reason;
};

struct OnboardReport {
  std::string team;
  bool dry_run = false;
  std::size_t users = 0;
  std::size_t pairs = 0;
  std::optional<std::size_t> changed;  // Pairs. Unset unless a peer has validated the file.
  std::size_t local_pictures = 0;      // Distinct after conversion.
  std::size_t uploaded = 0;            // In a dry run, the pictures that would be uploaded.
  std::size_t fetching = 0;            // Pairs whose picture the cluster has not fetched yet.
  std::vector<std::string> pending;    // Users who have not consented.
  std::string consent_url;
  std::vector<PictureFailure> failures;
  std::vector<std::string> warnings;  // About emoji that may not exist.
};

// Prints to standard output. In text form, warnings and failures go to standard error.
void print_onboard_report(const OnboardReport& report, bool as_json);

}  // namespace node::cli
