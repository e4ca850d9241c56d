#include "slack/features/alerts/formats/field.h"

#include <re2/re2.h>
#include <algorithm>

#include "crdt/base/parse_integer.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/html.h"
#include "slack/base/text/pattern_mistakes.h"
#include "slack/base/text/placeholders.h"
#include "slack/base/text/utf8.h"
#include "slack/features/alerts/formats/event.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kTemplatesMax = 10;  // In one list.
constexpr std::size_t kTemplateCharsMax = 500;

std::vector<std::string> read_templates(const ValueReader& value) {
  std::vector<std::string> templates;
  for (const ValueReader& item :
       value.json().is_array() ? value.items(1, kTemplatesMax) : std::vector{value}) {
    templates.push_back(item.text(1, kTemplateCharsMax));
    const std::string& text = templates.back();
    // The syntax of another tool would be a constant, and give all alerts the same key.
    bool is_foreign = text.contains("{{") ||
                      (text.size() > 1 && text[0] == '$' && (text[1] == '.' || is_letter(text[1])));
    const auto check_path = [&](std::string_view, std::string_view path) {
      is_foreign |= path.starts_with('$') || path.contains('[');
    };
    if (!for_each_placeholder(text, check_path) || is_foreign) {
      item.fail("expected placeholders such as ${monitor.name} or ${items.0.id}");
    }
  }
  return templates;
}

std::map<std::string, std::string> read_field_map(const ValueReader& value, FieldUse kind) {
  const std::string otherwise = to_lower(scalar_text(value["*"].json()));
  const bool silences_others =
      kind == FieldUse::kStatus && !otherwise.empty() && otherwise != "firing";
  std::map<std::string, std::string> map;
  for (const std::string& key : value.keys()) {
    const std::string pattern = to_lower(trim(key));
    map[pattern] = value[key].text(0, kTemplateCharsMax);
    const std::string word = to_lower(map[pattern]);
    if (kind == FieldUse::kStatus && !word.empty() && word != "firing" && word != "resolved" &&
        word != "ignore")
      value[key].fail("expected firing, resolved or ignore");
    oncall::warn_of_mistake(value, key, mistake_in_pattern(pattern),
                            silences_others && word == "firing");
  }
  return map;
}

// A constant is a useful default after other templates, but hides the ones after it.
void warn_of_constant(const ValueReader& value, const std::string& text, FieldUse kind) {
  if (!is_constant_template(text)) return;
  oncall::warn_of_mistake(
      value, text, "has no placeholder, so it is the same for every body; write a field as ${name}",
      kind == FieldUse::kStatus);
}

FieldRule read_field_rule(const ValueReader& value, oncall::RegexBudget& budget, FieldUse kind) {
  if (!value.json().is_object()) return {read_templates(value)};
  value.expect_keys({"as", "decode", "from", "map", "regex"});
  FieldRule rule{read_templates(value["from"]), value["decode"].present()};
  for (std::size_t i = 0; i < rule.templates.size(); ++i) {
    if (i == 0 || i + 1 < rule.templates.size())
      warn_of_constant(value["from"], rule.templates[i], kind);
  }
  if (rule.decodes_html && to_lower(value["decode"].text(1, kTemplateCharsMax)) != "html")
    value["decode"].fail("expected html");
  if (value["regex"].present()) {
    rule.regex = oncall::read_regex(value["regex"], budget);
    const std::string& text = rule.regex->pattern();
    oncall::warn_of_mistake(value["regex"], text, mistake_in_regex(text), false);
    rule.rewrite = rule.regex->NumberOfCapturingGroups() > 0 ? "\\1" : "\\0";
  }
  if (value["as"].present()) {
    rule.rewrite = value["as"].text(1, kTemplateCharsMax);
    std::string error;
    const bool is_foreign = rule.rewrite.contains("$1") || rule.rewrite.contains("${");
    if (!rule.regex || is_foreign || !rule.regex->CheckRewriteString(rule.rewrite, &error))
      value["as"].fail(R"(expected a text in which \1, \2 and so on are the groups of `regex`)");
  }
  rule.map = read_field_map(value["map"], kind);
  return rule;
}

// An equal key comes first, and then the longest pattern that matches.
std::string replacement_in(const std::map<std::string, std::string>& map, std::string text) {
  const std::string lower = to_lower(text);
  auto best = map.find(lower);
  if (best != map.end()) return best->second;
  for (auto one = map.begin(); one != map.end(); ++one) {
    if (matches_pattern(one->first, lower) &&
        (best == map.end() || one->first.size() > best->first.size()))
      best = one;
  }
  if (best != map.end()) text = best->second;
  return text;
}

const nlohmann::json* step_into(const nlohmann::json& value, std::string_view name) {
  if (value.is_array()) {
    const auto index = crdt::parse_integer<std::size_t>(name);
    return index && *index < value.size() ? &value[*index] : nullptr;
  }
  const nlohmann::json* exact = member(value, name);
  if (exact != nullptr || !value.is_object()) return exact;
  for (auto item = value.begin(); item != value.end(); ++item) {
    if (equal_ignoring_case(trim(item.key()), name)) return &*item;
  }
  return nullptr;
}

}  // namespace

std::string_view FieldRule::only_path() const {
  if (templates.size() != 1 || regex || decodes_html || !map.empty()) return {};
  const std::string_view text = templates.front();
  const bool is_one = text.starts_with("${") && text.find('}') + 1 == text.size();
  return is_one ? trim(text.substr(2, text.size() - 3)) : std::string_view();
}

bool is_constant_template(std::string_view text) { return !text.contains("${"); }

MappedField read_mapped_field(const ValueReader& value, oncall::RegexBudget& budget,
                              FieldUse kind) {
  if (!value.present()) return {};
  if (!value.json().is_array()) return {read_field_rule(value, budget, kind)};
  MappedField field;
  for (const ValueReader& item : value.items(1, kTemplatesMax)) {
    if (!item.present() && !item.is_stored()) item.fail_type("a string");
    std::ranges::move(read_mapped_field(item, budget, kind), std::back_inserter(field));
    if (item.json().is_string() && &item.json() != &value.json().back())
      warn_of_constant(item, scalar_text(item.json()), kind);
  }
  return field;
}

std::vector<std::string> templates_of(const MappedField& field) {
  std::vector<std::string> all;
  for (const FieldRule& rule : field)
    all.insert(all.end(), rule.templates.begin(), rule.templates.end());
  return all;
}

const nlohmann::json& BodyReader::find(std::string_view path) {
  const nlohmann::json* value = &body_;
  while (!path.empty()) {
    value = &unwrap(*value);
    std::size_t end = path.find('.');
    while (end != path.npos && step_into(*value, path.substr(0, end)) == nullptr)
      end = path.find('.', end + 1);
    value = step_into(*value, path.substr(0, end));
    if (value == nullptr) return null_;
    path.remove_prefix(end == path.npos ? path.size() : end + 1);
  }
  return *value;
}

const nlohmann::json& BodyReader::unwrap(const nlohmann::json& value) {
  if (!value.is_string()) return value;
  const auto [entry, added] = unwrapped_.try_emplace(&value);
  const auto& text = value.get_ref<const std::string&>();
  if (added && !json_limit_exceeded(text, kEventValuesMax)) {
    entry->second = parse_json(without_lone_surrogates(text)).value_or(nullptr);
  }
  return entry->second.is_structured() ? entry->second : value;
}

std::string BodyReader::text_at(std::string_view path) {
  const nlohmann::json& found = find(path);
  std::string value = scalar_text(found);
  // A map's "1" must also match a sender that writes 1.0.
  if (found.is_number_float() && value.ends_with(".0")) value.resize(value.size() - 2);
  return to_valid_utf8(value);
}

std::string BodyReader::kept_part_of(std::string_view value) {
  has_cut_ |= value.size() > kKeptValueBytesMax;
  return to_valid_utf8(value.substr(0, kKeptValueBytesMax));
}

std::string BodyReader::expand(std::string_view one, Length length) {
  std::string text;
  bool complete = true;
  for_each_placeholder(one, [&](std::string_view before, std::string_view path) {
    text += before;
    if (path.empty()) return;
    const std::string value = text_at(path);
    complete &= !value.empty();
    text += length == Length::kCut || is_exhausted() ? kept_part_of(value) : value;
    if (text.size() > kWholeTextBytesMax) whole_bytes_ = text.size();
  });
  return complete ? text : "";
}

// An expression or a map sees the whole text. Only its result is cut.
std::string BodyReader::read(const FieldRule& rule, Length length) {
  const bool decides = rule.regex || !rule.map.empty();
  std::string text;
  for (const std::string& one : rule.templates) {
    if (text.empty()) text = expand(one, decides ? Length::kWhole : length);
  }
  if (rule.decodes_html) text = std::string(trim(decode_entities(text)));
  if (rule.regex) {
    std::string found;
    re2::RE2::Extract(text, *rule.regex, rule.rewrite, &found);
    text = to_valid_utf8(trim(found));
  }
  if (!rule.map.empty()) text = replacement_in(rule.map, std::move(text));
  if (length == Length::kWhole) whole_bytes_ += text.size();
  return decides && length == Length::kCut ? kept_part_of(text) : text;
}

std::string BodyReader::read(const MappedField& field, Length length) {
  for (const FieldRule& rule : field) {
    if (std::string text = read(rule, length); !text.empty()) return text;
  }
  return "";
}

bool BodyReader::matches(const oncall::Matcher& condition) {
  const auto value_at = [&](const std::string& path) {
    const std::string text = text_at(path);
    return text.empty() ? Labels() : Labels{{path, text}};
  };
  const auto has_null_at = [&](const std::string& path) {
    const nlohmann::json& found = find(path);
    return found.is_null() && &found != &null_;
  };
  return !condition.lacks_part && std::ranges::all_of(condition.patterns, [&](const auto& one) {
    return matches_labels({one}, value_at(one.first)) ||
           (std::ranges::contains(one.second, "null") && has_null_at(one.first));
  }) && std::ranges::all_of(condition.tests, [&](const oncall::LabelTest& test) {
    return test.holds(value_at(test.label));
  });
}

}  // namespace slack::alerts
