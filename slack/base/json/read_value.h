// Reads the JSON text of a setting, such as a policy, with a function that takes a ValueReader.
//
// Input is read strictly, so that a mistake is refused. A stored value may come from a later
// release, and nobody is there to correct it, so it is read as far as it is understood.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "crdt/base/result.h"
#include "slack/base/json/value_reader.h"

namespace slack {

enum class Strictness { kInput, kStored };

using ReadValue = std::function<void(const ValueReader& root)>;

// Calls `read`, and returns its first error, which starts with a JSON path.
//
// For a stored value, unknown keys and the items beyond a list's limit are skipped. If `read` still
// fails, the invalid part is skipped too, and `read` is called again. That can make the enclosing
// part invalid in turn. The result is an error only if nothing valid remains.
[[nodiscard]] crdt::Result<void> read_value(std::string_view json, Strictness strictness,
                                            const ReadValue& read);

struct ValueReview {
  std::vector<std::string> skipped;  // As from skipped_parts().
  std::vector<ValueWarning> warnings;
};

// Reads the value as a stored one.
[[nodiscard]] ValueReview review_value(std::string_view json, const ReadValue& read);

// Returns why each part of a stored value is skipped. Every reason starts with a JSON path.
[[nodiscard]] std::vector<std::string> skipped_parts(std::string_view json, const ReadValue& read);

template <class Read, class Value = std::invoke_result_t<Read, const ValueReader&>>
[[nodiscard]] crdt::Result<Value> parse_value(std::string_view json, Strictness strictness,
                                              Read read) {
  std::optional<Value> value;
  const auto done =
      read_value(json, strictness, [&](const ValueReader& root) { value.emplace(read(root)); });
  if (!done) return done.error();
  return *std::move(value);
}

template <class Read>
[[nodiscard]] auto parse_input(std::string_view json, Read read) {
  return parse_value(json, Strictness::kInput, read);
}

template <class Read>
[[nodiscard]] auto parse_stored(std::string_view json, Read read) {
  return parse_value(json, Strictness::kStored, read);
}

}  // namespace slack
