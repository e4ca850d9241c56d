// Reads typed values from a JSON document and keeps the first error, with its JSON path.
#pragma once

#include <initializer_list>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"

namespace slack {

// After an error, methods return harmless values, so callers check only once, at the end.
class ValueReader {
 public:
  // Both arguments must outlive the reader and its children.
  ValueReader(const nlohmann::json& root, std::optional<crdt::Error>& error)
      : value_(root), path_("$"), error_(error) {}

  [[nodiscard]] const nlohmann::json& json() const { return value_; }
  [[nodiscard]] bool present() const { return !value_.is_null(); }
  [[nodiscard]] ValueReader operator[](std::string_view name) const;

  // Requires an absent value, or an object without other keys than these.
  void expect_keys(std::initializer_list<std::string_view> keys) const;
  [[nodiscard]] std::vector<ValueReader> items(std::size_t count_min, std::size_t count_max) const;
  // Returns a string without surrounding spaces, or the digits of an integer.
  [[nodiscard]] std::string text(std::size_t chars_min, std::size_t chars_max) const;
  [[nodiscard]] std::int64_t integer(std::int64_t min, std::int64_t max) const;
  [[nodiscard]] bool boolean() const;

  void fail(std::string_view message) const;

 private:
  ValueReader(const nlohmann::json& value, std::string path, std::optional<crdt::Error>& error)
      : value_(value), path_(std::move(path)), error_(error) {}

  const nlohmann::json& value_;
  std::string path_;
  std::optional<crdt::Error>& error_;
};

}  // namespace slack
