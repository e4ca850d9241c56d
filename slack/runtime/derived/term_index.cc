#include "slack/runtime/derived/term_index.h"

namespace slack {

void TermIndex::set(const std::string& key, std::vector<std::uint64_t> terms) {
  const auto entry = terms_.try_emplace(key).first;
  for (const std::uint64_t term : entry->second) keys_.erase({term, key});
  entry->second = std::move(terms);
  for (const std::uint64_t term : entry->second) keys_.emplace(term, entry->first);
  if (entry->second.empty()) terms_.erase(entry);
}

std::span<const std::uint64_t> TermIndex::terms_of(std::string_view key) const {
  const auto found = terms_.find(key);
  if (found == terms_.end()) return {};
  return found->second;
}

void TermIndex::find(std::uint64_t term, std::string_view prefix,
                     std::set<std::string>& names) const {
  for (auto at = keys_.lower_bound({term, prefix});
       at != keys_.end() && at->first == term && at->second.starts_with(prefix); ++at)
    names.emplace(at->second.substr(prefix.size()));
}

}  // namespace slack
