#include "slack/base/ids/slack_id.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/json/value_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"

namespace slack {

bool is_slack_id(std::string_view id) {
  return !id.empty() && id.size() <= kSlackIdCharsMax &&
         std::all_of(id.begin(), id.end(), [](char c) {
           return is_letter(c) || is_digit(c) || c == '-' || c == '_' || c == '.';
         });
}

crdt::Result<std::string> parse_id(std::string_view text, std::string_view kinds) {
  text = trim_typed(text);
  std::string id(text);
  for (char& c : id) c = is_lower(c) ? static_cast<char>(c - 'a' + 'A') : c;
  const bool is_word = id != text && std::none_of(id.begin(), id.end(), is_digit);
  if (id.size() >= 2 && id.size() <= kSlackIdCharsMax && !is_word && kinds.contains(id.front()) &&
      std::all_of(id.begin(), id.end(), [](char c) { return is_upper(c) || is_digit(c); })) {
    return id;
  }
  return crdt::Error(quote_typed(text) + " is not a Slack id such as " +
                     std::string(kinds.substr(0, 1)) + "012AB3CD");
}

std::string read_slack_id(const ValueReader& value, std::string_view kinds, std::string_view what) {
  std::string read(value.json().is_string() ? trim(value.json().get_ref<const std::string&>())
                                            : "");
  if (is_slack_id(read) && kinds.contains(read.front()) && std::ranges::none_of(read, is_lower)) {
    return read;
  }
  value.fail("expected " + std::string(what));
  return {};
}

bool is_ts(std::string_view ts) {
  constexpr std::size_t kTsCharsMax = 32;  // 17 for the next 250 years.
  const std::size_t dot = ts.find('.');
  return ts.size() <= kTsCharsMax && dot != std::string_view::npos && dot > 0 &&
         dot + 1 < ts.size() &&
         std::all_of(ts.begin(), ts.end(), [](char c) { return is_digit(c) || c == '.'; }) &&
         ts.find('.', dot + 1) == std::string_view::npos;
}

}  // namespace slack
