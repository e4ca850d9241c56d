#include "node/config/reader.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "node/core/replica_name.h"
#include "node/net/host_port.h"
#include "node/os/log.h"
#include "node/os/text_file.h"

namespace node {
namespace {

const nlohmann::json& empty_object() {
  static const nlohmann::json kEmpty = nlohmann::json::object();
  return kEmpty;
}

std::size_t edits_between(std::string_view a, std::string_view b) {
  std::vector<std::size_t> row(b.size() + 1);
  for (std::size_t j = 0; j <= b.size(); ++j) row[j] = j;
  for (std::size_t i = 1; i <= a.size(); ++i) {
    std::size_t diagonal = std::exchange(row[0], i);
    for (std::size_t j = 1; j <= b.size(); ++j) {
      const std::size_t replaced = diagonal + (a[i - 1] == b[j - 1] ? 0 : 1);
      diagonal = row[j];
      row[j] = std::min({row[j] + 1, row[j - 1] + 1, replaced});
    }
  }
  return row.back();
}

// Returns "line 3, column 5: ...", without the library's name and the text that it quotes, which
// could be a misplaced secret.
std::string where_of(const nlohmann::json::parse_error& error) {
  const std::string_view whole = error.what();
  const std::string what(whole.substr(0, whole.find("; last read")));
  const std::size_t at = what.find("line ");
  return at == std::string::npos ? what : what.substr(at);
}

}  // namespace

crdt::Result<void> parse_json_file(std::string_view text, const std::string& path,
                                   nlohmann::json& json) {
  std::vector<std::set<std::string>> open;
  std::string twice;
  const auto watch_keys = [&](int, nlohmann::json::parse_event_t event, nlohmann::json& parsed) {
    using Event = nlohmann::json::parse_event_t;
    if (event == Event::object_start) open.emplace_back();
    if (event == Event::object_end) open.pop_back();
    if (event == Event::key && !open.back().insert(parsed.get<std::string>()).second) {
      twice = parsed.get<std::string>();
    }
    return true;
  };
  try {
    json = nlohmann::json::parse(text, watch_keys);
    if (!twice.empty()) {
      return crdt::Error(path + ": the key \"" + escape_control(twice) + "\" appears twice");
    }
    if (!json.is_object()) return crdt::Error(path + ": expected an object, {...}");
    return {};
  } catch (const nlohmann::json::parse_error& error) {
    return crdt::Error(path + " is not JSON: " + where_of(error));
  } catch (const nlohmann::json::out_of_range&) {
    return crdt::Error(path + ": a number is too large");
  }
}

ConfigReader::ConfigReader(const nlohmann::json& value, std::string place,
                           std::optional<crdt::Error>& error, ConfigValues* values)
    : value_(&value), place_(std::move(place)), error_(&error), values_(values) {
  if (value_->is_object()) return;
  fail("", "expected an object, {...}");
  value_ = &empty_object();
}

std::string ConfigReader::place_of(std::string_view key) const {
  if (key.empty()) return place_.empty() ? "the file" : place_;
  return place_.empty() ? std::string(key) : place_ + "." + std::string(key);
}

void ConfigReader::fail(std::string_view key, const std::string& what) {
  if (!*error_) *error_ = crdt::Error(escape_control(place_of(key) + ": " + what));
}

void ConfigReader::record(std::string_view key, std::string_view text) {
  if (values_ == nullptr) return;
  const std::string place = place_of(key);
  std::string& value = (*values_)[place.substr(0, place.find('['))];
  if (!text.empty()) value.append(text).append("\n");
}

const nlohmann::json* ConfigReader::find(std::string_view key) {
  record(key, "");
  if (std::find(asked_.begin(), asked_.end(), key) == asked_.end()) asked_.emplace_back(key);
  const auto found = value_->find(std::string(key));
  return found == value_->end() ? nullptr : &*found;
}

bool ConfigReader::has(std::string_view key) { return find(key) != nullptr; }

std::string ConfigReader::text(std::string_view key) {
  const nlohmann::json* found = find(key);
  if (found == nullptr) {
    fail(key, "is missing; it takes a string");
  } else if (!found->is_string()) {
    fail(key, "expected a string");
  } else if (found->get_ref<const std::string&>().empty()) {
    fail(key, "must not be empty");
  } else {
    record(key, found->get_ref<const std::string&>());
    return *found;
  }
  return "";
}

std::string ConfigReader::text_or(std::string_view key, std::string_view fallback) {
  const nlohmann::json* found = find(key);
  if (found != nullptr && !found->is_string()) {
    fail(key, "expected a string");
    return "";
  }
  std::string value = found == nullptr ? std::string(fallback) : found->get<std::string>();
  record(key, value);
  return value;
}

std::uint64_t ConfigReader::number_or(std::string_view key, std::uint64_t fallback,
                                      std::uint64_t min, std::uint64_t max) {
  const nlohmann::json* found = find(key);
  if (found == nullptr) {
    record(key, std::to_string(fallback));
    return fallback;
  }
  const std::string range = std::to_string(min) + " to " + std::to_string(max);
  if (!found->is_number_unsigned()) {
    fail(key, "expected a whole number, " + range);
    return fallback;
  }
  const auto number = found->get<std::uint64_t>();
  if (number < min || number > max) {
    fail(key, std::to_string(number) + " is out of range: " + range);
    return fallback;
  }
  record(key, std::to_string(number));
  return number;
}

std::chrono::seconds ConfigReader::seconds_or(std::string_view key, std::chrono::seconds fallback,
                                              std::uint64_t min, std::uint64_t max) {
  return std::chrono::seconds(
      number_or(key, static_cast<std::uint64_t>(fallback.count()), min, max));
}

bool ConfigReader::flag_or(std::string_view key, bool fallback) {
  const nlohmann::json* found = find(key);
  const bool given = found != nullptr && found->is_boolean();
  if (found != nullptr && !given) fail(key, "expected true or false");
  const bool value = given ? found->get<bool>() : fallback;
  record(key, value ? "true" : "false");
  return value;
}

std::string ConfigReader::name(std::string_view key) {
  std::string value = text(key);
  if (!is_name(value)) fail(key, "expected up to 64 letters, digits, dots, dashes and underscores");
  return value;
}

std::string ConfigReader::address(std::string_view key) {
  std::string value = text(key);
  if (const auto parsed = parse_host_port(value); !parsed) fail(key, parsed.error().message);
  return value;
}

std::string ConfigReader::trimmed_or(std::string_view key, std::string_view fallback) {
  return std::string(without_padding(text_or(key, fallback)));
}

std::vector<std::string> ConfigReader::trimmed_list(std::string_view key) {
  const nlohmann::json* found = find(key);
  std::vector<std::string> all;
  if (found == nullptr) return all;
  for (const nlohmann::json& item : *found) {
    if (item.is_string()) all.emplace_back(without_padding(item.get_ref<const std::string&>()));
  }
  if (!found->is_array() || all.size() != found->size()) fail(key, "expected a list of strings");
  for (const std::string& item : all) record(key, item);
  return all;
}

ConfigReader ConfigReader::object(std::string_view key) {
  const nlohmann::json* found = find(key);
  return {found == nullptr ? empty_object() : *found, place_of(key), *error_, values_};
}

std::vector<ConfigReader> ConfigReader::list(std::string_view key) {
  const nlohmann::json* found = find(key);
  std::vector<ConfigReader> all;
  if (found == nullptr) return all;
  if (!found->is_array()) {
    fail(key, "expected a list, [...]");
    return all;
  }
  for (std::size_t i = 0; i < found->size(); ++i) {
    all.emplace_back((*found)[i], place_of(key) + "[" + std::to_string(i) + "]", *error_, values_);
  }
  return all;
}

void ConfigReader::refuse_unknown() {
  for (const auto& [key, value] : value_->items()) {
    if (std::find(asked_.begin(), asked_.end(), key) != asked_.end()) continue;
    const std::string nearest = nearest_of(key, asked_);
    std::string known;
    for (const std::string& name : asked_) known += (known.empty() ? "" : ", ") + name;
    fail(key, "there is no such setting; " +
                  (nearest.empty() ? "valid keys: " + known : "did you mean \"" + nearest + "\"?"));
  }
}

std::string nearest_of(std::string_view key, const std::vector<std::string>& known) {
  // Further away than half of its letters, a name is another name.
  std::size_t least = std::max<std::size_t>(key.size() / 2, 1) + 1;
  std::string nearest;
  for (const std::string& name : known) {
    const std::size_t edits = edits_between(key, name);
    if (edits >= least) continue;
    least = edits;
    nearest = name;
  }
  return nearest;
}

}  // namespace node
