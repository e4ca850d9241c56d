// The result of a read model.
#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

namespace slack::incident {

struct Table {
  std::vector<std::string> columns;                 // At least one.
  std::vector<std::vector<nlohmann::json>> rows{};  // Strings, numbers, and null for no value.
  bool truncated = false;  // The last row combines the groups over the limit.
};

template <class Number>
[[nodiscard]] nlohmann::json number_or_null(const std::optional<Number>& number) {
  return number ? nlohmann::json(*number) : nlohmann::json();
}

[[nodiscard]] std::string to_csv(const Table& table);

}  // namespace slack::incident
