#include "slack/alerts/events/event.h"

#include <nlohmann/json.hpp>

#include "slack/json/json_file.h"
#include "slack/json/json_reader.h"
#include "slack/text/ascii.h"
#include "slack/text/utf8.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kEventLabelsMax = 100;
constexpr std::size_t kEventLabelBytesMax = 1024;  // Of a name, and of a value.

std::string cut_label(std::string_view text) {
  return to_valid_utf8(trim(text).substr(0, kEventLabelBytesMax));
}

void add_tag(Labels& labels, const nlohmann::json& tag) {
  std::string name;
  std::string value;
  if (tag.is_array() && tag.size() == 2) {
    name = scalar_text(tag[0]);
    value = scalar_text(tag[1]);
  } else if (tag.is_string()) {
    name = scalar_text(tag);
    const std::size_t separator = name.find_first_of(":=");
    if (separator != std::string::npos) {
      value = name.substr(separator + 1);
      name.resize(separator);
    }
  } else {
    for (const char* key : {"name", "key", "tag"}) {
      if (name.empty()) name = scalar_text(child(tag, key));
    }
    value = scalar_text(child(tag, "value"));
  }
  add_label(labels, name, trim(value).empty() ? "true" : value);
}

}  // namespace

crdt::Result<nlohmann::json> parse_event_body(std::string_view body) {
  const auto decoded = decode_text_file(body);
  const std::string text = decoded ? *decoded : to_valid_utf8(body);
  if (trim(text).empty()) return crdt::Error("$: the body is empty; expected a JSON object");
  if (const auto limit = json_limit_exceeded(text, kEventValuesMax)) {
    return crdt::Error("$: the body " + *limit);
  }
  auto parsed = parse_json(text);
  if (parsed && parsed->is_object()) return {boost::system::in_place_value, *std::move(parsed)};
  if (parsed) return crdt::Error("$: expected one JSON object");
  const auto located = parse_json_file(text);
  return located ? crdt::Error("$: expected a JSON object") : located.error();
}

void add_label(Labels& labels, std::string_view name, std::string_view value) {
  if (labels.size() >= kEventLabelsMax || trim(name).empty() || trim(value).empty()) return;
  labels.emplace(cut_label(name), cut_label(value));
}

void add_labels(Labels& labels, const nlohmann::json& value) {
  if (value.is_array()) {
    for (const nlohmann::json& tag : value) add_tag(labels, tag);
  } else if (value.is_object()) {
    for (const auto& item : value.items()) {
      if (item.value().is_primitive()) add_label(labels, item.key(), scalar_text(item.value()));
    }
  }
}

Alert alert_of(const AlertEvent& event, std::string_view source) {
  Alert alert{.id = {}, .labels = event.labels, .title = event.title};
  alert.labels["integration"] = source;
  if (!event.severity.empty()) alert.labels["severity"] = cut_label(event.severity);
  if (label_value(alert.labels, "alertname").empty())
    alert.labels["alertname"] = cut_label(event.title);
  if (!event.description.empty()) alert.annotations["description"] = event.description;
  if (!event.url.empty()) alert.links.push_back({"Source", event.url});
  return alert;
}

}  // namespace slack::alerts
