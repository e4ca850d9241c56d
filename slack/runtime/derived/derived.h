// Derives a fact from all documents with a prefix once, and then updates it with each document that
// changes. See docs/design/features.md.
#pragma once

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "crdt/base/hash64.h"
#include "slack/runtime/derived/term_index.h"
#include "slack/runtime/feature/decoded_values.h"
#include "slack/runtime/feature/document_reader.h"

namespace slack {

// Does a part of the work of derived(), for about `count` documents. Returns whether all is done.
template <class State>
bool derive_some(DocumentReader& documents, State& state, std::size_t count) {
  if (state.listed_until) {
    const auto keys = documents.document_keys(state.prefix, *state.listed_until, count);
    state.listed_until = keys.size() < count ? std::nullopt : std::optional(keys.back());
    state.stale.insert_range(keys);
  }
  for (auto key = state.stale.begin(); key != state.stale.end();) {
    if (count == 0) return false;
    const auto update = [&](const crdt::Document& document) {
      state.update(*key, document);
      return --count;
    };
    key = documents.inspect(*key, update) ? state.stale.erase(key) : std::next(key);
  }
  return !state.listed_until;
}

// `State` derives from Follower. Its `update(key, document)` replaces what it has from that
// document, and must not use the store. Afterwards, `stale` has only the corrupt documents.
//
// The result lasts as long as the replica, and changes in the first call after a document has.
template <class State>
[[nodiscard]] const State& derived(DocumentReader& documents) {
  State& state = documents.decoded_values().lasting<State>();
  derive_some(documents, state, SIZE_MAX);
  return state;
}

// Returns a number that changes whenever a document with the prefix has.
template <auto& kPrefix>
[[nodiscard]] std::uint64_t generation_of(DocumentReader& documents) {
  struct Changes : Follower {
    Changes() : Follower(kPrefix) {}
    std::uint64_t count = 0;
  };
  auto& changes = documents.decoded_values().lasting<Changes>();
  changes.count += changes.stale.size();
  changes.stale.clear();
  return changes.count;
}

// `kTermsOf` returns the strings under which a document is found.
template <auto& kPrefix, auto kTermsOf>
struct DocumentIndex : Follower {
  DocumentIndex() : Follower(kPrefix) {}

  void update(const std::string& key, const crdt::Document& document) {
    std::vector<std::uint64_t> terms;
    for (const auto& term : kTermsOf(document)) terms.push_back(crdt::hash64(term));
    index.set(key, std::move(terms));
  }

  TermIndex index;
};

// Returns the rest of the key of each document that may have the term. That includes corrupt ones,
// so the caller must read each.
template <auto& kPrefix, auto kTermsOf>
[[nodiscard]] std::set<std::string> names_with(DocumentReader& documents, std::string_view term) {
  const auto& state = derived<DocumentIndex<kPrefix, kTermsOf>>(documents);
  std::set<std::string> names;
  state.index.find(crdt::hash64(term), state.prefix, names);
  for (const std::string& key : state.stale) names.insert(key.substr(state.prefix.size()));
  return names;
}

}  // namespace slack
