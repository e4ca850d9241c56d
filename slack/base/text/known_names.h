// Finds the person or the entry that a typed name stands for.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"

namespace slack {

// Returns the words in lower case, with one space between them. Accepts any bytes.
[[nodiscard]] std::string name_words(std::string_view name);

struct KnownName {
  KnownName(std::string its_key, std::string its_shown);

  std::string key;    // "priya-nair" or "checkout".
  std::string shown;  // "Priya Nair" or "Checkout API".
  // These follow from those.
  std::string key_words;
  std::string shown_words;
  std::string shown_folded;
};
using KnownNames = std::vector<KnownName>;

// How little of a name is enough. Each level includes those before it.
enum class NameMatch {
  kExact,      // The key or the shown name, in any case.
  kWhole,      // The words of the shown name, with any punctuation.
  kFirstWord,  // "priya"
  kBeginning,  // "pri" or "priya n". At least three bytes.
};

// Returns those that fit at the lowest level at which any does. A key precedes a shown name.
[[nodiscard]] KnownNames names_meant_by(std::string_view typed, std::span<const KnownName> known,
                                        NameMatch match);
// Returns the key of the only one of those, or "" if there is none. The error lists several.
[[nodiscard]] crdt::Result<std::string> key_meant_by(std::string_view typed,
                                                     std::span<const KnownName> known,
                                                     NameMatch match);

}  // namespace slack
