// Finds keys by the hashes of the terms that their values have.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace slack {

class TermIndex {
 public:
  TermIndex() = default;
  TermIndex(const TermIndex&) = delete;
  TermIndex& operator=(const TermIndex&) = delete;

  // Replaces the key's terms.
  void set(const std::string& key, std::vector<std::uint64_t> terms);
  [[nodiscard]] std::span<const std::uint64_t> terms_of(std::string_view key) const;
  // Adds the rest of each key that has the term and the prefix to `names`.
  void find(std::uint64_t term, std::string_view prefix, std::set<std::string>& names) const;

 private:
  std::map<std::string, std::vector<std::uint64_t>, std::less<>> terms_;
  std::set<std::pair<std::uint64_t, std::string_view>> keys_;  // The views are of `terms_`.
};

}  // namespace slack
