#include "slack/features/alerts/formats/body.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>
#include <utility>

#include "crdt/base/parse_integer.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/charset.h"
#include "slack/base/text/form.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"
#include "slack/features/alerts/formats/event.h"

namespace slack::alerts {
namespace {

std::string_view after_blanks(std::string_view text) {
  return text.substr(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
}

// Returns the word at the start of `text` that Python writes for a number that JSON lacks, or "".
std::string_view non_finite_word(std::string_view text) {
  for (const std::string_view word : {"NaN", "Infinity", "-Infinity"}) {
    if (text.starts_with(word)) return word;
  }
  return {};
}

// Whether a quote before `rest` can be the end of a string.
bool may_end_string(std::string_view rest) {
  rest = after_blanks(rest);
  if (rest.empty() || rest[0] == '}' || rest[0] == ']') return true;
  if (rest[0] != ',' && rest[0] != ':') return false;
  rest = after_blanks(rest.substr(1));
  const std::string_view after_word = after_blanks(rest.substr(non_finite_word(rest).size()));
  const bool is_non_finite = after_word.substr(0, 1).find_first_of(",}]") == 0;
  return rest.empty() || !is_letter(rest[0]) || rest.starts_with("true") ||
         rest.starts_with("false") || rest.starts_with("null") || is_non_finite;
}

// `rest` follows a backslash.
bool is_json_escape(std::string_view rest) {
  if (rest.starts_with('u'))
    return rest.size() > 4 && crdt::parse_integer<unsigned>(rest.substr(1, 4), 16).has_value();
  return rest.substr(0, 1).find_first_of(R"("\/bfnrt)") == 0;
}

// Whether only punctuation comes before the next string, or before the end of the body.
bool clearly_ends_string(std::string_view rest) {
  const std::size_t next = rest.find_first_not_of(" \t\r\n,{}[]");
  return next == rest.npos || (rest[next] == '"' && rest.substr(0, next).contains(',') &&
                               !may_end_string(rest.substr(next + 1)));
}

// Where a quote after a backslash ends its string, as in "C:\".
enum class EscapedQuoteEnds { kWhereClear, kNever, kWherePossible };

struct SentString {
  std::string_view content;
  bool is_literal = false;  // Its backslashes stand for themselves.
};

// `rest` follows an opening quote. In "C:\temp on D:\Data", the invalid escape shows that the
// sender escapes nothing, so the string has no tab.
SentString find_sent_string(std::string_view rest, EscapedQuoteEnds quote_ends) {
  bool has_invalid = false;
  bool needs_escapes = false;  // It would have ended earlier without them.
  std::size_t at = 0;
  for (; (at = rest.find_first_of("\\\"", at)) != rest.npos; ++at) {
    const std::string_view after = rest.substr(at + 1);
    if (rest[at] == '"' && may_end_string(after)) break;
    if (rest[at] == '"') continue;
    has_invalid |= !is_json_escape(after);
    ++at;
    if (!after.starts_with('"') || !may_end_string(after.substr(1))) continue;
    if (quote_ends == EscapedQuoteEnds::kWherePossible ||
        (quote_ends == EscapedQuoteEnds::kWhereClear && clearly_ends_string(after.substr(1))))
      return {rest.substr(0, at), !needs_escapes};
    needs_escapes = true;
  }
  return {rest.substr(0, at), has_invalid && !needs_escapes};
}

void append_repaired_string(std::string& out, std::string_view content, bool is_literal) {
  for (std::size_t at = 0; at < content.size(); ++at) {
    const char c = content[at];
    if (c == '\\' && !is_literal && is_json_escape(content.substr(at + 1))) {
      out.append({c, content[++at]});
    } else if (c == '\\' || c == '"') {
      out.append({'\\', c});
    } else if (static_cast<unsigned char>(c) < ' ') {
      out += "\\u" + code_point_digits(static_cast<unsigned char>(c));
    } else {
      out += c;
    }
  }
}

std::string apply_json_repair(std::string_view text, EscapedQuoteEnds quote_ends) {
  std::string out;
  while (!text.empty()) {
    if (const std::string_view word = non_finite_word(text); !word.empty()) {
      out.append("\"").append(word).append("\"");
      text.remove_prefix(word.size());
      continue;
    }
    const char c = text.front();
    text.remove_prefix(1);
    if (c != ',' || after_blanks(text).substr(0, 1).find_first_of("}]") != 0) out += c;
    if (c != '"') continue;
    const auto [content, is_literal] = find_sent_string(text, quote_ends);
    append_repaired_string(out, content, is_literal);
    if (content.size() == text.size()) break;
    out += '"';
    text.remove_prefix(content.size() + 1);
  }
  return out;
}

std::optional<nlohmann::json> parse_repaired(std::string_view text, EscapedQuoteEnds quote_ends) {
  const std::string repaired =
      without_lone_surrogates(decode_json_body(apply_json_repair(text, quote_ends)));
  auto parsed =
      json_limit_exceeded(repaired, kEventValuesMax) ? std::nullopt : parse_json(repaired);
  return parsed && parsed->is_structured() ? parsed : std::nullopt;
}

crdt::Result<nlohmann::json> parse_structure(std::string_view text) {
  auto object = parse_event_body(text);
  if (object) return object;
  for (const auto quote_ends : {EscapedQuoteEnds::kWhereClear, EscapedQuoteEnds::kNever,
                                EscapedQuoteEnds::kWherePossible}) {
    if (auto parsed = parse_repaired(text, quote_ends))
      return {boost::system::in_place_value, *std::move(parsed)};
    if (!text.contains('\\')) break;
  }
  return object;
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

bool is_form_body(std::string_view text) {
  text = trim(text);
  return !text.starts_with('#') && text.find('=') < text.find_first_of(" \n\"'<{");
}

struct FormBody {
  nlohmann::json fields = nlohmann::json::object();
  std::string last_value{};  // Its other bytes are not escaped.
  bool has_other_bytes = false;

  [[nodiscard]] bool wraps_json() const {
    return fields.size() == 1 && child(fields, "payload").is_string();
  }
};

// Each field is parsed alone, because a Form has the limits of Slack's requests.
crdt::Result<FormBody> parse_form_body(std::string_view text, std::string_view charset) {
  FormBody body;
  text = trim(text);
  for (std::size_t count = 0; !text.empty();) {
    const std::size_t end = std::min(text.find('&'), text.size());
    const std::string piece = with_escaped_percent_signs(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
    if (piece.empty()) continue;
    if (++count > kEventValuesMax)
      return crdt::Error("the form has more than " + std::to_string(kEventValuesMax) + " fields");
    const auto form = Form::parse(piece);
    if (!form) return form.error();
    const auto& sent = form->fields().front();
    const std::string name = recode_text(sent.name, charset);
    body.last_value = recode_text(sent.value, charset);
    body.has_other_bytes |=
        may_be_misread(sent.name, name) || may_be_misread(sent.value, body.last_value);
    nlohmann::json& field = body.fields[escape_other_bytes(name)];
    nlohmann::json value = escape_other_bytes(body.last_value);
    if (field.is_string() && field != value) field = nlohmann::json::array({field});
    (field.is_array() ? field.emplace_back() : field) = std::move(value);
  }
  return body;
}

}  // namespace

std::string decode_json_body(std::string_view bytes) {
  return escape_other_bytes(recode_text(bytes), R"(\\x)");
}

RecodedBody recode_body(std::string_view bytes, std::string_view charset) {
  std::string text = recode_text(bytes, charset);
  const bool is_doubtful = may_be_misread(bytes, text);
  if (is_form_body(text)) {
    // What has been converted must not be converted again.
    if (const auto form = parse_form_body(text, text == bytes ? charset : std::string_view()))
      return {form->wraps_json() ? form->last_value : json_text(form->fields),
              form->has_other_bytes || is_doubtful};
  }
  return {std::move(text), is_doubtful};
}

std::string repaired_json(std::string_view text) {
  return apply_json_repair(text, EscapedQuoteEnds::kWhereClear);
}

crdt::Result<nlohmann::json> parse_sent_body(std::string_view body) {
  const std::string text = recode_text(body);
  if (!is_form_body(text)) return parse_structure(text);
  auto form = parse_form_body(text, {});
  if (!form) return form.error();
  if (!form->wraps_json()) return {boost::system::in_place_value, std::move(form->fields)};
  auto wrapped = parse_structure(form->last_value);
  if (!wrapped) return crdt::Error("the form's payload: " + wrapped.error().message);
  return wrapped;
}

}  // namespace slack::alerts
