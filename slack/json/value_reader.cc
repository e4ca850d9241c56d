#include "slack/json/value_reader.h"

#include <algorithm>

#include "slack/json/json_reader.h"
#include "slack/text/ascii.h"
#include "slack/text/comma_list.h"
#include "slack/text/utf8.h"

namespace slack {

ValueReader ValueReader::operator[](std::string_view name) const {
  return {child(value_, name), path_ + '.' + std::string(name), error_};
}

void ValueReader::expect_keys(std::initializer_list<std::string_view> keys) const {
  if (!present()) return;
  // `muster config set` stores what it cannot parse as a string.
  if (path_ == "$" && value_.is_string()) return fail("expected an object; check the JSON syntax");
  if (!value_.is_object()) return fail("expected an object");
  for (const auto& item : value_.items()) {
    if (std::ranges::find(keys, item.key()) != keys.end()) continue;
    (*this)[item.key()].fail("unknown key; the keys are " + comma_list(keys));
  }
}

std::vector<ValueReader> ValueReader::items(std::size_t count_min, std::size_t count_max) const {
  std::vector<ValueReader> readers;
  if (!value_.is_array() || value_.size() < count_min || value_.size() > count_max) {
    fail("expected an array of " + std::to_string(count_min) + " to " + std::to_string(count_max) +
         " items");
    return readers;
  }
  for (const nlohmann::json& item : value_) {
    readers.push_back({item, path_ + '[' + std::to_string(readers.size()) + ']', error_});
  }
  return readers;
}

std::string ValueReader::text(std::size_t chars_min, std::size_t chars_max) const {
  if (value_.is_string() || value_.is_number_integer()) {
    std::string read(trim(value_.is_string() ? value_.get<std::string>() : value_.dump()));
    if (const auto chars = utf8_length(read); chars >= chars_min && chars <= chars_max) return read;
  }
  fail("expected a string of " + std::to_string(chars_min) + " to " + std::to_string(chars_max) +
       " characters");
  return {};
}

std::int64_t ValueReader::integer(std::int64_t min, std::int64_t max) const {
  if (value_.is_number_integer()) {
    if (const auto read = value_.get<std::int64_t>(); read >= min && read <= max) return read;
  }
  fail("expected a whole number from " + std::to_string(min) + " to " + std::to_string(max));
  return min;
}

bool ValueReader::boolean() const {
  if (!value_.is_boolean()) fail("expected true or false");
  return value_ == true;
}

void ValueReader::fail(std::string_view message) const {
  if (!error_) error_ = crdt::Error(path_ + ": " + std::string(message));
}

}  // namespace slack
