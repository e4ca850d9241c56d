// The reader for JSON that people write: configuration files, shared keys and API bodies.
//
// All readers of one document share its first error, which starts with the path of the value. After
// an error, methods return harmless values, so callers check only once, at the end.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "crdt/base/result.h"

namespace slack {

struct SkippedParts;

// A valid value that probably does not do what its author meant.
struct ValueWarning {
  std::string text;  // Starts with a JSON path.
  bool is_harmful = false;
};

// For each setting that was read, such as "log.level", a text that changes when its value does. An
// absent setting has the text of its default.
using SettingTexts = std::map<std::string, std::string, std::less<>>;

class ValueReader {
 public:
  // `root`, `error` and `texts` must outlive the reader and its children. With an empty `path`, the
  // paths of members have no prefix.
  ValueReader(const nlohmann::json& root, std::optional<crdt::Error>& error, std::string path = "$",
              SettingTexts* texts = nullptr)
      : value_(&root), path_(std::move(path)), error_(&error), texts_(texts) {}
  // Returns a reader that skips `skipped`, and adds unknown keys to it. See read_value.h.
  [[nodiscard]] static ValueReader of_stored(const nlohmann::json& root,
                                             std::optional<crdt::Error>& error,
                                             SkippedParts& skipped);

  // --- This value. Null counts as absent. ---

  [[nodiscard]] const nlohmann::json& json() const { return *value_; }
  [[nodiscard]] bool present() const;
  [[nodiscard]] ValueReader operator[](std::string_view key) const;
  // Returns a reader of the same value whose errors start with `path`.
  [[nodiscard]] ValueReader named(std::string path) const;

  [[nodiscard]] bool is_stored() const { return skipped_ != nullptr; }
  // Whether the value, or a part of it that has been read, is skipped.
  [[nodiscard]] bool has_skipped_part() const;

  // These require an object or an absent value.
  [[nodiscard]] std::vector<std::string> keys() const;
  void expect_keys(std::initializer_list<std::string_view> known) const;
  void refuse_other_keys(const std::vector<std::string>& known) const;

  [[nodiscard]] std::vector<ValueReader> items(std::size_t count_min, std::size_t count_max) const;
  // Returns a string without surrounding spaces, or the digits of an integer.
  [[nodiscard]] std::string text(std::size_t chars_min, std::size_t chars_max) const;
  [[nodiscard]] std::int64_t integer(std::int64_t min, std::int64_t max) const;
  [[nodiscard]] bool boolean() const;

  // --- Settings: members of this object that are read by key. Null is a wrong type. ---

  [[nodiscard]] bool has(std::string_view key);
  [[nodiscard]] std::string text(std::string_view key);  // Required and not empty.
  [[nodiscard]] std::string name(std::string_view key);  // Required. See is_name().
  [[nodiscard]] std::string text_or(std::string_view key, std::string_view fallback);
  // REQUIRES max <= INT64_MAX.
  [[nodiscard]] std::uint64_t number_or(std::string_view key, std::uint64_t fallback,
                                        std::uint64_t min, std::uint64_t max);
  [[nodiscard]] std::chrono::seconds seconds_or(std::string_view key, std::chrono::seconds fallback,
                                                std::uint64_t min, std::uint64_t max);
  [[nodiscard]] bool flag_or(std::string_view key, bool fallback);
  // Both remove the white space around each string.
  [[nodiscard]] std::string trimmed_or(std::string_view key, std::string_view fallback);
  [[nodiscard]] std::vector<std::string> trimmed_list(std::string_view key);
  // A missing object or list of objects reads as empty.
  [[nodiscard]] ValueReader object(std::string_view key);
  [[nodiscard]] std::vector<ValueReader> list(std::string_view key);

  // Like expect_keys(), with the keys of the settings that this reader has read.
  void refuse_unknown() const { refuse_other_keys(asked_); }
  // Adds to the SettingTexts entry of `key`. The items of a list count as the list's value.
  void record(std::string_view key, std::string_view text);

  // --- Errors ---

  void fail(std::string_view message) const;
  void fail(std::string_view key, std::string_view message) const;
  // Fails with "expected <expected>, found a number".
  void fail_type(std::string_view expected) const;
  // Notes a ValueWarning for review_value(). The value stays in use.
  void warn(std::string_view message, bool is_harmful) const;
  [[nodiscard]] bool failed() const { return error_->has_value(); }
  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] std::string path_of(std::string_view key) const;

 private:
  // `part` is null if it does not exist.
  [[nodiscard]] ValueReader reader_of(const nlohmann::json* part, std::string path) const;
  [[nodiscard]] bool is_skipped(const nlohmann::json* part) const;
  void skip(const nlohmann::json& part, const std::string& path, std::string_view reason) const;
  [[nodiscard]] ValueReader as_object() const;

  const nlohmann::json* value_;
  std::string path_;
  std::optional<crdt::Error>* error_;
  SettingTexts* texts_;
  std::vector<std::string> asked_;

  // Only for a stored value: the innermost value that exists, and the length of its path.
  SkippedParts* skipped_ = nullptr;
  const nlohmann::json* existing_ = nullptr;
  std::size_t existing_path_size_ = 0;
};

}  // namespace slack
