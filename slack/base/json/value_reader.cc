#include "slack/base/json/value_reader.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/json/skipped_parts.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"

namespace slack {

ValueReader ValueReader::of_stored(const nlohmann::json& root, std::optional<crdt::Error>& error,
                                   SkippedParts& skipped) {
  ValueReader reader(root, error);
  reader.skipped_ = &skipped;
  return reader.reader_of(&root, reader.path_);
}

ValueReader ValueReader::reader_of(const nlohmann::json* part, std::string path) const {
  static const nlohmann::json kAbsent;
  const bool is_readable = part != nullptr && !is_skipped(part);
  ValueReader reader(is_readable ? *part : kAbsent, *error_, std::move(path), texts_);
  reader.skipped_ = skipped_;
  reader.existing_ = part == nullptr ? existing_ : part;
  reader.existing_path_size_ = part == nullptr ? existing_path_size_ : reader.path_.size();
  return reader;
}

bool ValueReader::is_skipped(const nlohmann::json* part) const {
  return is_stored() && skipped_->parts.contains(part);
}

void ValueReader::skip(const nlohmann::json& part, const std::string& path,
                       std::string_view reason) const {
  if (!skipped_->parts.try_emplace(&part, SkippedParts::Treatment::kLeftOut).second) return;
  skipped_->reasons.push_back({path, escape_control((path + ": ").append(reason))});
}

bool ValueReader::has_skipped_part() const {
  return is_stored() && std::ranges::any_of(skipped_->reasons, [&](const auto& reason) {
           return reason.path == path_ || reason.path.starts_with(path_ + '.') ||
                  reason.path.starts_with(path_ + '[');
         });
}

bool ValueReader::present() const { return !value_->is_null(); }

ValueReader ValueReader::operator[](std::string_view key) const {
  const nlohmann::json* part = member(*value_, key);
  return reader_of(is_skipped(part) ? nullptr : part, path_of(key));
}

ValueReader ValueReader::named(std::string path) const {
  return {*value_, *error_, std::move(path), texts_};
}

std::vector<std::string> ValueReader::keys() const {
  std::vector<std::string> all;
  if (value_->is_object()) {
    for (const auto& item : value_->items()) {
      if (!is_skipped(&item.value())) all.push_back(item.key());
    }
  } else if (path_ == "$" && value_->is_string()) {
    // `muster config set` stores what it cannot parse as a string.
    fail("expected an object; check the JSON syntax");
  } else if (present()) {
    fail_type("an object");
  }
  return all;
}

void ValueReader::expect_keys(std::initializer_list<std::string_view> known) const {
  refuse_other_keys(std::vector<std::string>(known.begin(), known.end()));
}

void ValueReader::refuse_other_keys(const std::vector<std::string>& known) const {
  for (const std::string& key : keys()) {
    if (std::ranges::find(known, key) != known.end()) continue;
    if (is_stored()) {
      skip(child(*value_, key), path_of(key), "unknown key");
      continue;
    }
    // YAML takes "key:value" for one key. The value may be a secret.
    if (const std::size_t colon = key.find(':'); colon != std::string::npos)
      return fail(key.substr(0, colon), "expected a space after the colon");
    const std::string nearest = nearest_of(key, known);
    std::string message = "unknown key; ";
    message += nearest.empty() ? "the" : "did you mean \"" + nearest + "\"? The";
    return fail(key, message.append(" keys are ").append(comma_list(known)));
  }
}

std::vector<ValueReader> ValueReader::items(std::size_t count_min, std::size_t count_max) const {
  std::vector<ValueReader> readers;
  for (std::size_t i = 0; value_->is_array() && i < value_->size(); ++i) {
    const nlohmann::json& item = (*value_)[i];
    if (is_skipped(&item) && skipped_->parts[&item] == SkippedParts::Treatment::kLeftOut) continue;
    std::string path = path_ + '[' + std::to_string(i) + ']';
    if (is_stored() && readers.size() == count_max) {
      skip(item, path, "the list has more than " + std::to_string(count_max) + " items");
      continue;
    }
    readers.push_back(reader_of(&item, std::move(path)));
    if (readers.size() > count_max) break;
  }
  if (value_->is_array() && readers.size() >= count_min && readers.size() <= count_max)
    return readers;
  fail("expected an array of " + std::to_string(count_min) + " to " + std::to_string(count_max) +
       " items");
  return {};
}

std::string ValueReader::text(std::size_t chars_min, std::size_t chars_max) const {
  if (value_->is_string() || value_->is_number_integer()) {
    std::string read(trim(value_->is_string() ? value_->get<std::string>() : value_->dump()));
    if (const auto chars = utf8_length(read); chars >= chars_min && chars <= chars_max) return read;
  }
  if (value_->is_number_float() || value_->is_boolean()) {
    fail("expected a string; put quotes around this value");
    return {};
  }
  fail("expected a string of " + std::to_string(chars_min) + " to " + std::to_string(chars_max) +
       " characters");
  return {};
}

std::int64_t ValueReader::integer(std::int64_t min, std::int64_t max) const {
  const bool whole = value_->is_number_integer();
  if (whole) {
    const auto read = value_->get<std::int64_t>();
    const bool wrapped = value_->is_number_unsigned() && read < 0;
    if (!wrapped && read >= min && read <= max) return read;
  }
  fail("expected a whole number from " + std::to_string(min) + " to " + std::to_string(max) +
       (whole ? "; " + value_->dump() + " is out of range" : ""));
  return min;
}

bool ValueReader::boolean() const {
  if (!value_->is_boolean()) fail("expected true or false");
  return *value_ == true;
}

bool ValueReader::has(std::string_view key) {
  record(key, "");
  if (std::ranges::find(asked_, key) == asked_.end()) asked_.emplace_back(key);
  const nlohmann::json* part = member(*value_, key);
  return part != nullptr && !is_skipped(part);
}

std::string ValueReader::text(std::string_view key) {
  if (!has(key)) fail(key, "is missing; it takes a string");
  std::string value = text_or(key, "");
  if (value.empty()) fail(key, "must not be empty");
  return value;
}

std::string ValueReader::name(std::string_view key) {
  std::string value = text(key);
  if (!is_name(value)) fail(key, "expected up to 64 letters, digits, dots, dashes and underscores");
  return value;
}

std::string ValueReader::text_or(std::string_view key, std::string_view fallback) {
  if (has(key) && !child(*value_, key).is_string()) (*this)[key].fail_type("a string");
  std::string value = has(key) ? string_at(*value_, key) : std::string(fallback);
  record(key, value);
  return value;
}

std::uint64_t ValueReader::number_or(std::string_view key, std::uint64_t fallback,
                                     std::uint64_t min, std::uint64_t max) {
  std::uint64_t value = fallback;
  if (has(key)) {
    value = static_cast<std::uint64_t>(
        (*this)[key].integer(static_cast<std::int64_t>(min), static_cast<std::int64_t>(max)));
  }
  record(key, std::to_string(value));
  return value;
}

std::chrono::seconds ValueReader::seconds_or(std::string_view key, std::chrono::seconds fallback,
                                             std::uint64_t min, std::uint64_t max) {
  return std::chrono::seconds(
      number_or(key, static_cast<std::uint64_t>(fallback.count()), min, max));
}

bool ValueReader::flag_or(std::string_view key, bool fallback) {
  const bool value = has(key) ? (*this)[key].boolean() : fallback;
  record(key, value ? "true" : "false");
  return value;
}

std::string ValueReader::trimmed_or(std::string_view key, std::string_view fallback) {
  return std::string(without_padding(text_or(key, fallback)));
}

std::vector<std::string> ValueReader::trimmed_list(std::string_view key) {
  std::vector<std::string> all;
  if (!has(key)) return all;
  const nlohmann::json& found = child(*value_, key);
  for (const nlohmann::json& item : found) {
    if (item.is_string()) all.emplace_back(without_padding(item.get_ref<const std::string&>()));
  }
  if (!found.is_array() || all.size() != found.size()) fail(key, "expected a list of strings");
  for (const std::string& item : all) record(key, item);
  return all;
}

ValueReader ValueReader::as_object() const {
  if (!value_->is_object()) fail_type("an object");
  return *this;
}

ValueReader ValueReader::object(std::string_view key) {
  return has(key) ? (*this)[key].as_object() : (*this)[key];
}

std::vector<ValueReader> ValueReader::list(std::string_view key) {
  std::vector<ValueReader> all;
  if (!has(key)) return all;
  const ValueReader found = (*this)[key];
  if (!found.json().is_array()) found.fail_type("a list");
  for (const ValueReader& item : found.items(0, SIZE_MAX)) all.push_back(item.as_object());
  return all;
}

void ValueReader::record(std::string_view key, std::string_view text) {
  if (texts_ == nullptr) return;
  const std::string path = path_of(key);
  std::string& value = (*texts_)[path.substr(0, path.find('['))];
  if (!text.empty()) value.append(text).append("\n");
}

void ValueReader::fail(std::string_view message) const {
  if (failed()) return;
  if (is_stored()) {
    skipped_->invalid = existing_;
    skipped_->invalid_path = path_.substr(0, existing_path_size_);
  }
  *error_ = crdt::Error(escape_control((path_.empty() ? "" : path_ + ": ").append(message)));
}

void ValueReader::fail(std::string_view key, std::string_view message) const {
  (*this)[key].fail(message);
}

void ValueReader::fail_type(std::string_view expected) const {
  const char* article = value_->is_structured() ? "an " : present() ? "a " : "";
  fail("expected " + std::string(expected) + ", found " + article + value_->type_name());
}

void ValueReader::warn(std::string_view message, bool is_harmful) const {
  if (is_stored())
    skipped_->warnings.push_back({escape_control((path_ + ": ").append(message)), is_harmful});
}

std::string ValueReader::path_of(std::string_view key) const {
  return (path_.empty() ? "" : path_ + '.').append(key);
}

}  // namespace slack
