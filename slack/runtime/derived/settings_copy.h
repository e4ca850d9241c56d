// Keeps the shared keys of the features in memory, and finds them by the words in their values.
// Read it with derived<SettingsCopy>(). See docs/design/features.md.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/lookup_table.h"
#include "slack/runtime/derived/derived.h"
#include "slack/runtime/hooks/stored_settings.h"

namespace slack {

// Every key in Hooks::shared_keys begins with it.
inline constexpr std::string_view kFeatureKeys = "incident/";

[[nodiscard]] StoredSetting read_setting(const crdt::Document& document);

// Ignores case and padding, and is the same for a person's handle and their local id.
[[nodiscard]] std::uint64_t word_hash(std::string_view word);
// The word_hash() of each string in the JSON text, and of each key whose value is true.
[[nodiscard]] std::vector<std::uint64_t> words_in(std::string_view json);

struct SettingsCopy : Follower {
  SettingsCopy();

  void update(const std::string& document_key, const crdt::Document& document);

  // All three have keys without the prefix of documents::kShared.
  StoredSettings settings;
  crdt::LookupTable<std::string_view, const StoredSetting*> by_key;  // Faster than `settings`.
  TermIndex words;
  std::uint64_t generation = 0;  // Changes with each value.
};

// Fails while one of them is corrupt.
[[nodiscard]] crdt::Result<const StoredSettings*> stored_settings(DocumentReader& documents);

}  // namespace slack
