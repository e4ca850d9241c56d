// Reading JSON with nlohmann, without its exceptions: what is absent, null or of another type reads
// as empty, as Slack leaves out or nulls what it has no value for.
#pragma once

#include <cstddef>
#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>

namespace slack {

// Slack's payloads are less than 20 deep. nlohmann writes and destroys values by recursion, which a
// megabyte of brackets would take through the end of the stack.
inline constexpr std::size_t kJsonNestingMax = 128;

// A value takes up to 130 bytes in a tree, and as few as 2 in the text. The largest document in an
// export has 811,000 values.
inline constexpr std::size_t kJsonValuesMax = 850'000;

// Names the limit that `text` exceeds, as in "has more than 850000 JSON values". Builds no tree.
[[nodiscard]] std::optional<std::string> json_limit_exceeded(
    std::string_view text, std::size_t values_max = kJsonValuesMax);

// Returns nothing unless `text` is exactly one JSON value in valid UTF-8, within those limits.
[[nodiscard]] std::optional<nlohmann::json> parse_json(std::string_view text);

[[nodiscard]] std::string string_at(const nlohmann::json& object, std::string_view name);
[[nodiscard]] std::optional<std::int64_t> number_at(const nlohmann::json& object,
                                                    std::string_view name);
[[nodiscard]] bool true_at(const nlohmann::json& object, std::string_view name);

// The member, or nullptr where `value` is no object or has none of that name.
[[nodiscard]] const nlohmann::json* member(const nlohmann::json& value, std::string_view name);
// Like member(), but returns a null value for a missing member, so that calls can be nested.
[[nodiscard]] const nlohmann::json& child(const nlohmann::json& value, std::string_view name);

// Returns null for an empty text.
[[nodiscard]] nlohmann::json text_or_null(std::string_view text);

// The inverse of parse_json(). Invalid UTF-8 becomes U+FFFD.
[[nodiscard]] std::string json_text(const nlohmann::json& value);

}  // namespace slack
