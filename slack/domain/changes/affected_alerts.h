// Finds the stored alerts that a change to some services or targets can affect.
//
// An alert reaches a service or a target that a rule names, or else one that is among its *words*:
// its labels' values, its token's service, its key and its fixed policies.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "slack/domain/alert/model/routing.h"
#include "slack/runtime/derived/derived.h"

namespace slack::changes {

// Takes the services whose routes change, and the targets that ring otherwise. Returns the words of
// which each affected alert has one, or nothing if any alert can be affected.
[[nodiscard]] std::optional<std::set<std::string>> words_leading_to(
    std::set<std::string> names, const alerts::AlertConfig& before,
    const alerts::AlertConfig& after);

// The words of all stored alerts. See derived.h.
struct AlertWords : Follower {
  AlertWords();

  void update(const std::string& key, const crdt::Document& document);
  // Returns the keys of the alerts that may have one of the words, in order.
  [[nodiscard]] std::vector<std::string> keys_with(const std::set<std::string>& words) const;

  // A TermIndex would need several times the memory, and a search is rare.
  std::map<std::string, std::vector<std::uint32_t>> hashes;
};

}  // namespace slack::changes
