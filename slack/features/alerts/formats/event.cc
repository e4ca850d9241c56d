#include "slack/features/alerts/formats/event.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <tuple>
#include <utility>

#include "crdt/base/hash64.h"
#include "crdt/base/parse_integer.h"
#include "slack/base/json/json_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/utf8.h"
#include "slack/features/alerts/formats/body.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kEventLabelNamesMax = 100;
constexpr std::size_t kEventLabelRepeatsMax = 100;  // Further values, of all names together.
constexpr std::size_t kEventLabelBytesMax = 1024;   // Of a name, and of a value.
constexpr std::size_t kUnitEscapeChars = 6;         // A backslash, "u" and four digits.

std::string cut_label(std::string_view text) {
  return to_valid_utf8(trim(text).substr(0, kEventLabelBytesMax));
}

// Names and further values have separate limits, so that a repeated tag displaces no other label.
bool has_room_for(const Labels& labels, const std::string& name) {
  std::size_t names = 0;
  std::string_view previous;
  for (const auto& label : labels) names += std::exchange(previous, label.first) != label.first;
  return labels.contains(name) ? labels.size() - names < kEventLabelRepeatsMax
                               : names < kEventLabelNamesMax;
}

void add_tag(LabelList& labels, const nlohmann::json& tag) {
  std::string name;
  std::string value;
  if (tag.is_array() && tag.size() == 2) {
    name = scalar_text(tag[0]);
    value = scalar_text(tag[1]);
  } else if (tag.is_string()) {
    std::tie(name, value) = split_tag(scalar_text(tag));
  } else {
    for (const char* key : {"name", "key", "tag"}) {
      if (name.empty()) name = scalar_text(child(tag, key));
    }
    // OpenTelemetry wraps a value in an object that names its type.
    const nlohmann::json& given = child(tag, "value");
    const bool is_wrapped =
        given.is_object() && given.size() == 1 && given.begin().key().ends_with("Value");
    value = scalar_text(is_wrapped ? given.front() : given);
  }
  labels.emplace_back(name, trim(value).empty() ? "true" : value);
}

// Returns the UTF-16 code unit of the JSON escape at `at`, or 0.
unsigned escaped_unit(std::string_view text, std::size_t at) {
  if (at + kUnitEscapeChars > text.size() || text.substr(at, 2) != "\\u") return 0;
  return crdt::parse_integer<unsigned>(text.substr(at + 2, 4), 16).value_or(0);
}

bool is_part_of_date(const std::string& word) {
  constexpr std::string_view kWords =
      " jan january feb february mar march apr april may jun june jul july aug august sep sept "
      "september oct october nov november dec december mon monday tue tuesday wed wednesday thu "
      "thursday fri friday sat saturday sun sunday am pm utc gmt bst cet cest est edt cst cdt mst "
      "mdt pst pdt ";
  return kWords.find(' ' + word + ' ') != kWords.npos;
}

}  // namespace

std::string without_lone_surrogates(std::string json) {
  const auto half_at = [&](std::size_t at) { return escaped_unit(json, at) & 0xFC00U; };
  for (std::size_t at = 0; (at = json.find('\\', at)) != json.npos; at += 2) {
    if (half_at(at) == 0xD800 && half_at(at + kUnitEscapeChars) == 0xDC00) {
      at += kUnitEscapeChars;
    } else if (half_at(at) == 0xD800 || half_at(at) == 0xDC00) {
      json.replace(at, kUnitEscapeChars, "\\uFFFD");
    }
  }
  return json;
}

crdt::Result<nlohmann::json> parse_event_body(std::string_view body) {
  const std::string text = without_lone_surrogates(decode_json_body(body));
  if (trim(text).empty()) return crdt::Error("$: the body is empty; expected a JSON object");
  if (const auto limit = json_limit_exceeded(text, kEventValuesMax)) {
    return crdt::Error("$: the body " + *limit);
  }
  auto parsed = parse_json(text);
  if (parsed && parsed->is_object()) return *std::move(parsed);
  if (parsed) return crdt::Error("$: expected one JSON object");
  const auto located = parse_json_file(text);
  return located ? crdt::Error("$: expected a JSON object") : located.error();
}

void add_label(Labels& labels, std::string_view name, std::string_view value) {
  if (trim(name).empty() || trim(value).empty()) return;
  Labels::value_type label{to_valid_utf8(trim(name)), to_valid_utf8(trim(value))};
  // Looking for a duplicate among all values would take quadratic time.
  auto [other, end] = labels.equal_range(label.first);
  for (std::size_t i = 0; other != end && i <= kEventLabelRepeatsMax; ++i) {
    if (*other++ == label) return;
  }
  labels.insert(end, std::move(label));
}

void add_limited_label(Labels& labels, std::string_view name, std::string_view value) {
  if (trim(name).empty() || trim(value).empty()) return;
  std::string cut_name = cut_label(name);
  if (labels.size() >= kEventLabelNamesMax && !has_room_for(labels, cut_name)) return;
  insert_label(labels, std::move(cut_name), cut_label(value));
}

LabelList list_labels(const nlohmann::json& value) {
  LabelList labels;
  if (value.is_array()) {
    for (const nlohmann::json& tag : value) add_tag(labels, tag);
  } else if (value.is_string()) {
    for (std::string_view rest = value.get_ref<const std::string&>(); !rest.empty();) {
      const std::string_view tag = rest.substr(0, rest.find(','));
      add_tag(labels, tag);
      rest.remove_prefix(std::min(tag.size() + 1, rest.size()));
    }
  } else if (value.is_object()) {
    for (const auto& item : value.items()) {
      if (item.value().is_object()) continue;
      // A plain value iterates as a list of itself.
      for (const nlohmann::json& one : item.value()) {
        if (one.is_primitive()) labels.emplace_back(item.key(), scalar_text(one));
      }
    }
  }
  return labels;
}

void add_labels(Labels& labels, const nlohmann::json& value) {
  for (const auto& [name, text] : list_labels(value)) add_label(labels, name, text);
}

// A word with a digit counts as a number, because it is usually a size, a time or an id.
std::uint64_t gist_of(const AlertEvent& event) {
  std::string gist;
  std::string word;
  for (const char c : to_lower(event.title + ' ' + event.description + ' ')) {
    if (is_lower(c) || is_digit(c) || static_cast<unsigned char>(c) > '~') {
      word += c;
    } else if (!word.empty()) {
      if (!is_digit(word.front()) && !is_part_of_date(word)) gist += word + ' ';
      word.clear();
    }
  }
  return crdt::hash64(gist) | 1U;
}

Labels whole_labels_of(const AlertEvent& event, std::string_view source) {
  Labels labels = printable_labels(event.labels);
  set_label(labels, "integration", std::string(source));
  if (event.is_also_generic) insert_label(labels, "integration", "generic");
  if (!event.severity.empty()) set_label(labels, "severity", event.severity);
  if (label_value(labels, "alertname").empty()) set_label(labels, "alertname", event.title);
  return printable_labels(std::move(labels));
}

Labels limited_labels(const Labels& labels) {
  Labels kept;
  Labels own;
  for (const auto& [name, value] : labels) {
    const bool is_own =
        name == "integration" ||
        ((equal_ignoring_case(name, "severity") || equal_ignoring_case(name, "alertname")) &&
         label_value(own, name).empty());
    add_limited_label(is_own ? own : kept, name, value);
  }
  own.merge(kept);
  return own;
}

Alert alert_of(const AlertEvent& event, std::string_view source) {
  Alert alert{
      .id = {}, .labels = limited_labels(whole_labels_of(event, source)), .title = event.title};
  if (!event.description.empty()) alert.annotations.emplace("description", event.description);
  if (!event.note.empty()) alert.annotations.emplace("note", event.note);
  if (!event.url.empty()) alert.links.push_back({"Source", event.url});
  if (!event.runbook_url.empty()) alert.links.push_back({"Runbook", event.runbook_url});
  return printable_alert(std::move(alert));
}

}  // namespace slack::alerts
