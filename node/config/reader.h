// ConfigReader: one object of a JSON file, read key by key, strictly: what nobody asked for is
// refused with the key that was probably meant.
//
// Shape    readers of one file share one error: the first; after it every call returns a default.
// Errors   each names the place, as in "slack.listen: expected a string".
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"

namespace node {

// Parses the text of the file at `path` into `json`, an object. A key that comes twice is an Error.
[[nodiscard]] crdt::Result<void> parse_json_file(std::string_view text, const std::string& path,
                                                 nlohmann::json& json);

// For each key that a reader asked for, such as "log.level", a text that changes when the key's
// value does. An absent key has the text of its default.
using ConfigValues = std::map<std::string, std::string, std::less<>>;

class ConfigReader {
 public:
  // All arguments outlive the reader. It records what it reads in `values`, unless that is null.
  ConfigReader(const nlohmann::json& value, std::string place, std::optional<crdt::Error>& error,
               ConfigValues* values = nullptr);

  [[nodiscard]] std::string text(std::string_view key);  // Required and not empty.
  [[nodiscard]] std::string text_or(std::string_view key, std::string_view fallback);
  [[nodiscard]] std::uint64_t number_or(std::string_view key, std::uint64_t fallback,
                                        std::uint64_t min, std::uint64_t max);
  [[nodiscard]] std::chrono::seconds seconds_or(std::string_view key, std::chrono::seconds fallback,
                                                std::uint64_t min, std::uint64_t max);
  [[nodiscard]] bool flag_or(std::string_view key, bool fallback);
  [[nodiscard]] std::string name(std::string_view key);     // A required peer or cluster name.
  [[nodiscard]] std::string address(std::string_view key);  // A required "host:port".
  [[nodiscard]] ConfigReader object(std::string_view key);  // Where missing, an empty one.
  [[nodiscard]] std::vector<ConfigReader> list(std::string_view key);
  [[nodiscard]] bool has(std::string_view key);

  // These remove the white space around each string.
  [[nodiscard]] std::string trimmed_or(std::string_view key, std::string_view fallback);
  [[nodiscard]] std::vector<std::string> trimmed_list(std::string_view key);

  // Adds `text` to the recorded value of `key`. The items of a list count as the list's value.
  void record(std::string_view key, std::string_view text);

  // After the last key.
  void refuse_unknown();

  // Refuses the value of `key`, or the object itself where `key` is empty.
  void fail(std::string_view key, const std::string& what);
  [[nodiscard]] bool failed() const { return error_->has_value(); }

  // The full name of `key`, such as "slack.listen".
  [[nodiscard]] std::string place_of(std::string_view key) const;

 private:
  const nlohmann::json* find(std::string_view key);

  const nlohmann::json* value_;
  std::string place_;
  std::optional<crdt::Error>* error_;
  ConfigValues* values_;
  std::vector<std::string> asked_;
};

// Of the `known` ones, the nearest to `key` by edits; empty where none resembles it.
[[nodiscard]] std::string nearest_of(std::string_view key, const std::vector<std::string>& known);

}  // namespace node
