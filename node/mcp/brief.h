// Shortens the API's responses, because an agent pays for each word and has room for few.
#pragma once

#include <cstddef>
#include <initializer_list>
#include <nlohmann/json.hpp>
#include <string_view>

namespace node::mcp {

using Keys = std::initializer_list<std::string_view>;

// Returns those members, unless they are null, false or empty. Within them, a person becomes their
// name, and long texts, lists and objects end early with a remark.
[[nodiscard]] nlohmann::json brief(const nlohmann::json& object, Keys keys);
// The same for each item of a list. It keeps the items from `first` on, up to `count` of them.
[[nodiscard]] nlohmann::json brief_items(const nlohmann::json& list, Keys keys,
                                         std::size_t first = 0, std::size_t count = SIZE_MAX);

}  // namespace node::mcp
