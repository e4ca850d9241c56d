#include "slack/features/alerts/formats/body.h"

#include <nlohmann/json.hpp>

#include "crdt/base/parse_integer.h"
#include "slack/base/json/json_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/form.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"
#include "slack/features/alerts/formats/event.h"

namespace slack::alerts {
namespace {

std::string_view after_blanks(std::string_view text) {
  return text.substr(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
}

// Whether a quote before `rest` can be the end of a string.
bool may_end_string(std::string_view rest) {
  rest = after_blanks(rest);
  if (rest.empty() || rest[0] == '}' || rest[0] == ']') return true;
  if (rest[0] != ',' && rest[0] != ':') return false;
  rest = after_blanks(rest.substr(1));
  return rest.empty() || !is_letter(rest[0]) || rest.starts_with("true") ||
         rest.starts_with("false") || rest.starts_with("null");
}

// `rest` follows a backslash.
bool is_json_escape(std::string_view rest) {
  if (rest.starts_with('u'))
    return rest.size() > 4 && crdt::parse_integer<unsigned>(rest.substr(1, 4), 16).has_value();
  return rest.substr(0, 1).find_first_of(R"("\/bfnrt)") == 0;
}

std::optional<nlohmann::json> parse_structure(std::string_view text) {
  const std::string repaired = without_lone_surrogates(repaired_json(text));
  auto parsed =
      json_limit_exceeded(repaired, kEventValuesMax) ? std::nullopt : parse_json(repaired);
  return parsed && parsed->is_structured() ? parsed : std::nullopt;
}

// `curl -d` does not escape the sign in "100% full".
std::string with_escaped_percent_signs(std::string_view text) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    out += text[i];
    if (text[i] == '%' &&
        (i + 2 >= text.size() || !crdt::parse_integer<unsigned>(text.substr(i + 1, 2), 16)))
      out += "25";
  }
  return out;
}

std::optional<nlohmann::json> parse_form_body(std::string_view text) {
  const std::size_t equals = text.find('=');
  if (equals == text.npos || text.find_first_of(" \n\"'<{") < equals) return std::nullopt;
  const std::string escaped = with_escaped_percent_signs(text);
  const auto form = Form::parse(escaped);
  if (!form) return std::nullopt;
  if (form->size() == 1 && form->has("payload"))
    return parse_structure(to_valid_utf8(form->at("payload")));
  nlohmann::json fields = nlohmann::json::object();
  for (const auto& [name, value] : form->fields())
    fields[to_valid_utf8(name)] = to_valid_utf8(value);
  return fields;
}

}  // namespace

std::string repaired_json(std::string_view text) {
  std::string out;
  bool is_in_string = false;
  while (!text.empty()) {
    const char c = text.front();
    text.remove_prefix(1);
    if (!is_in_string) {
      is_in_string = c == '"';
      if (c != ',' || after_blanks(text).substr(0, 1).find_first_of("}]") != 0) out += c;
    } else if (c == '\\' && is_json_escape(text)) {
      out.append({c, text.front()});
      text.remove_prefix(1);
    } else if (c == '\\' || (c == '"' && !may_end_string(text))) {
      out.append({'\\', c});
    } else if (static_cast<unsigned char>(c) < ' ') {
      out += "\\u" + code_point_digits(static_cast<unsigned char>(c));
    } else {
      is_in_string = c != '"';
      out += c;
    }
  }
  return out;
}

crdt::Result<nlohmann::json> parse_sent_body(std::string_view body) {
  auto object = parse_event_body(body);
  if (object) return object;
  const auto decoded = decode_text_file(body);
  const std::string text = decoded ? *decoded : to_valid_utf8(body);
  auto parsed = parse_structure(text);
  if (!parsed) parsed = parse_form_body(trim(text));
  if (!parsed) return object;
  return {boost::system::in_place_value, *std::move(parsed)};
}

}  // namespace slack::alerts
