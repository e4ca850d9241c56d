// Reads through a SharedReader, and decodes each version of a document once.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "slack/domain/people/people_list.h"
#include "slack/runtime/derived/decoded.h"
#include "slack/runtime/feature/shared_config.h"
#include "slack/runtime/hooks/stored_settings.h"

namespace slack::users {

// Never returns null. A corrupt document counts as empty, and makes the reader incomplete.
template <auto kDecode>
[[nodiscard]] std::shared_ptr<const DecodedBy<kDecode>> decoded_document(SharedReader& reader,
                                                                         const std::string& key) {
  if (DocumentReader* documents = reader.peer().documents) {
    reader.note_read(key);
    if (const auto known = decoded<kDecode>(*documents, key)) return known.shared();
  }
  return std::make_shared<const DecodedBy<kDecode>>(
      Decoder<kDecode>::decode(key, reader.document(key)));
}

// Returns `derive()`, and keeps it. It must depend only on the entry's value, and on its key if it
// is set.
template <class Derive>
[[nodiscard]] auto derived_from(SharedReader& reader, std::string_view family,
                                const std::string& name, Derive derive) {
  using Value = const std::invoke_result_t<Derive>;
  const StoredSetting* stored = reader.stored(family, name);
  if (stored == nullptr) return std::make_shared<Value>(derive());
  if (stored->is_set()) return stored->derived(derive);
  static const auto kUnset = std::make_shared<Value>(derive());
  return kUnset;
}

// Returns what `kParse` makes of SharedReader::value().
template <auto kParse>
[[nodiscard]] auto parsed_value(SharedReader& reader, std::string_view family,
                                const std::string& name) {
  return derived_from(reader, family, name, [&] { return kParse(reader.value(family, name)); });
}

template <auto kRead>
[[nodiscard]] auto parse_entry(const std::string& json) {
  auto entry = parse_stored(json, kRead);
  return entry ? std::optional(*std::move(entry)) : std::nullopt;
}

// Returns a copy of the entry that `kRead` reads, or nothing if it is not set or is invalid.
template <auto kRead>
[[nodiscard]] auto stored_entry(SharedReader& reader, std::string_view family,
                                const std::string& name) {
  return *parsed_value<&parse_entry<kRead>>(reader, family, name);
}

}  // namespace slack::users
