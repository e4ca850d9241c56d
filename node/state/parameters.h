// Refuses unknown query parameters, so that a mistyped condition or flag is not silently ignored.
#pragma once

#include <algorithm>
#include <initializer_list>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/form.h"

namespace node {

[[nodiscard]] inline crdt::Result<void> check_parameters(
    const slack::Form& query, std::initializer_list<std::string_view> names) {
  const auto known = std::ranges::count_if(names, [&](auto name) { return query.has(name); });
  if (static_cast<std::size_t>(known) == query.size()) return {};
  return crdt::Error("unknown parameter; this route takes " + slack::comma_list(names));
}

}  // namespace node
