// Formats benchmark results as a table. Each row has a name, a value and an optional note.
#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>

namespace node::bench {

using OrderedJson = nlohmann::ordered_json;

// Rounds to three decimals. Further digits are noise, and JSON would print 17 of them.
[[nodiscard]] double rounded(double value);
[[nodiscard]] OrderedJson rounded(const std::optional<double>& value);  // nullopt becomes null.

// `pattern` is a printf format for one double.
[[nodiscard]] std::string format(const char* pattern, double value);

class Table {
 public:
  void row(std::string_view name, const std::string& value, const std::string& note = {});
  void line(const std::string& text) { text_ += text + "\n"; }
  [[nodiscard]] std::string take() { return std::move(text_); }

 private:
  std::string text_;
};

}  // namespace node::bench
