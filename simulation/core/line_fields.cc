#include "simulation/core/line_fields.h"

#include <algorithm>

#include "slack/base/text/ascii.h"

namespace simulation {
namespace {

constexpr std::string_view kTextField = "text=";

}  // namespace

std::string_view without_comment(std::string_view line) {
  line = slack::trim(line);
  bool in_text = false;
  bool quote_open = false;
  for (std::string_view rest = line; !rest.empty();) {
    const std::size_t at = line.size() - rest.size();
    const std::string_view word = slack::take_word(rest);
    const bool begins_comment = in_text ? word == "#" : word.starts_with('#');
    if (begins_comment && !(quote_open && rest.contains('"'))) {
      return slack::trim(line.substr(0, at));
    }
    in_text = in_text || word.starts_with(kTextField);
    if (std::ranges::count(word, '"') % 2 == 1) quote_open = !quote_open;
  }
  return line;
}

LineFields parse_line_fields(std::string_view line) {
  LineFields fields;
  while (!line.empty() && !line.starts_with(kTextField)) {
    const std::string_view word = slack::take_word(line);
    const std::size_t equals = word.find('=');
    fields[word.substr(0, equals)] = equals == word.npos ? "" : word.substr(equals + 1);
  }
  if (!line.empty()) fields["text"] = slack::trim(line.substr(kTextField.size()));
  return fields;
}

}  // namespace simulation
