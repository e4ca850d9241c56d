#include "slack/features/alerts/formats/mapping.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "crdt/base/parse_integer.h"
#include "crdt/base/request_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/placeholders.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kTemplatesMax = 10;  // For one field.
constexpr std::size_t kTemplateCharsMax = 500;
constexpr std::size_t kPlaceholderBytesMax = 4096;  // A longer value is cut.

std::vector<std::string> read_templates(const ValueReader& value) {
  std::vector<std::string> templates;
  for (const ValueReader& item :
       value.json().is_array() ? value.items(1, kTemplatesMax) : std::vector{value}) {
    templates.push_back(item.text(1, kTemplateCharsMax));
    const std::string& text = templates.back();
    // The syntax of another tool would be a constant, and give all alerts the same key.
    bool is_foreign = text.find("{{") != text.npos ||
                      (text.size() > 1 && text[0] == '$' && (text[1] == '.' || is_letter(text[1])));
    const auto check_path = [&](std::string_view, std::string_view path) {
      is_foreign |= path.starts_with('$') || path.find('[') != path.npos;
    };
    if (!for_each_placeholder(text, check_path) || is_foreign) {
      item.fail("expected placeholders such as ${monitor.name} or ${items.0.id}");
    }
  }
  return templates;
}

MappedField read_mapped_field(const ValueReader& value) {
  if (!value.present()) return {};
  if (!value.json().is_object()) return {read_templates(value)};
  value.expect_keys({"from", "map"});
  MappedField field{read_templates(value["from"])};
  for (const std::string& key : value["map"].keys()) {
    field.map[to_lower(trim(key))] = value["map"][key].text(0, kTemplateCharsMax);
  }
  return field;
}

std::optional<EventAction> action_of_status(std::string_view status) {
  const std::string word = to_lower(status);
  if (word.empty() || word == "firing") return EventAction::kTrigger;
  if (word == "resolved") return EventAction::kResolve;
  return word == "ignore" ? std::optional(EventAction::kIgnore) : std::nullopt;
}

// Follows paths through a body, and through strings in it that hold JSON.
class BodyReader {
 public:
  explicit BodyReader(const nlohmann::json& body) : body_(body) {}

  // Returns the value at a path such as "a.0.b", or null. A key may contain dots. Its case and
  // surrounding spaces matter only if there are several candidates.
  const nlohmann::json& find(std::string_view path) {
    const nlohmann::json* value = &body_;
    while (!path.empty()) {
      value = &unwrap(*value);
      std::size_t end = path.find('.');
      while (end != path.npos && step(*value, path.substr(0, end)) == nullptr)
        end = path.find('.', end + 1);
      value = step(*value, path.substr(0, end));
      if (value == nullptr) return null_;
      path.remove_prefix(end == path.npos ? path.size() : end + 1);
    }
    return *value;
  }

  // Returns the object or list that a string holds, or else the value itself.
  const nlohmann::json& unwrap(const nlohmann::json& value) {
    if (!value.is_string()) return value;
    const auto [entry, added] = unwrapped_.try_emplace(&value);
    const auto& text = value.get_ref<const std::string&>();
    if (added && !json_limit_exceeded(text, kEventValuesMax)) {
      entry->second = parse_json(without_lone_surrogates(text)).value_or(nullptr);
    }
    return entry->second.is_structured() ? entry->second : value;
  }

  std::string read(const MappedField& field) {
    std::string text;
    for (const std::string& one : field.templates) {
      if (text.empty()) text = expand(one);
    }
    auto replacement = field.map.find(to_lower(text));
    if (replacement == field.map.end()) replacement = field.map.find("*");
    return replacement == field.map.end() ? text : replacement->second;
  }

 private:
  static const nlohmann::json* step(const nlohmann::json& value, std::string_view name) {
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

  std::string expand(std::string_view one) {
    std::string text;
    bool complete = true;
    for_each_placeholder(one, [&](std::string_view before, std::string_view path) {
      text += before;
      if (path.empty()) return;
      const nlohmann::json& found = find(path);
      std::string value = scalar_text(found);
      // A map's "1" must also match a sender that writes 1.0.
      if (found.is_number_float() && value.ends_with(".0")) value.resize(value.size() - 2);
      complete &= !value.empty();
      text += to_valid_utf8(std::string_view(value).substr(0, kPlaceholderBytesMax));
    });
    return complete ? text : "";
  }

  const nlohmann::json& body_;
  nlohmann::json null_;
  std::map<const nlohmann::json*, nlohmann::json> unwrapped_;  // By the string.
};

// A tag does not add to a label that the mapping sets. Returns the labels that identify an alert
// without a key. Lists in objects are not among them, because senders resolve with other lists.
Labels add_mapped_labels(const Mapping& mapping, BodyReader& reader, Labels& labels) {
  for (const auto& [name, field] : mapping.labels) add_label(labels, name, reader.read(field));
  const Labels mapped = labels;
  Labels identifying = labels;
  for (const std::string& path : mapping.label_paths) {
    const nlohmann::json& given = reader.unwrap(reader.find(path));
    Labels tags;
    add_labels(tags, given);
    for (const auto& [name, value] : tags) {
      if (mapped.contains(name)) continue;
      add_label(labels, name, value);
      if (!child(given, name).is_array()) add_label(identifying, name, value);
    }
  }
  return identifying;
}

}  // namespace

Mapping read_mapping(const ValueReader& root) {
  root.expect_keys({"description", "key", "labels", "labels_from", "severity", "status", "time",
                    "title", "url"});
  if (!root["title"].present())
    root["title"].fail(R"(is missing; expected a text such as "${monitor.name} is down")");
  Mapping mapping{read_mapped_field(root["title"]),       read_mapped_field(root["key"]),
                  read_mapped_field(root["status"]),      read_mapped_field(root["severity"]),
                  read_mapped_field(root["description"]), read_mapped_field(root["url"]),
                  read_mapped_field(root["time"])};
  for (const std::string& word : root["status"]["map"].keys()) {
    const ValueReader status = root["status"]["map"][word];
    if (!action_of_status(status.text(0, kTemplateCharsMax)))
      status.fail("expected firing, resolved or ignore");
  }
  for (const std::string& text : mapping.status.templates) {
    if (mapping.status.map.empty() && text.find("${") == text.npos && !action_of_status(text))
      root["status"].fail("expected firing, resolved, ignore or a placeholder such as ${state}");
  }
  for (const std::string& text : mapping.key.templates) {
    if (text.find("${") == text.npos)
      root["key"].fail(
          "expected a placeholder such as ${check.id}; a constant would make all alerts one");
  }
  for (const std::string& name : root["labels"].keys()) {
    mapping.labels[name] = read_mapped_field(root["labels"][name]);
  }
  const ValueReader from = root["labels_from"];
  for (const std::string& text :
       from.present() ? read_templates(from) : std::vector<std::string>()) {
    if (!text.starts_with("${") || text.find('}') + 1 != text.size()) {
      from.fail("expected one placeholder, such as ${tags}, or a list of them");
    } else {
      mapping.label_paths.emplace_back(trim(std::string_view(text).substr(2, text.size() - 3)));
    }
  }
  return mapping;
}

crdt::Result<AlertEvent> apply_mapping(const Mapping& mapping, const nlohmann::json& body) {
  BodyReader reader(body);
  const std::string status = reader.read(mapping.status);
  const auto action = action_of_status(status);
  if (!action)
    return crdt::Error(R"(status: expected "firing" or "resolved", found )" + quote_typed(status));
  AlertEvent event{*action,
                   reader.read(mapping.key),
                   reader.read(mapping.title),
                   reader.read(mapping.severity),
                   reader.read(mapping.description),
                   reader.read(mapping.url)};
  event.time = parse_alert_time(reader.read(mapping.time));
  const Labels identifying = add_mapped_labels(mapping, reader, event.labels);
  if (mapping.complete != nullptr) mapping.complete(body, event);
  const bool needs_title = event.action == EventAction::kTrigger ||
                           (event.action == EventAction::kResolve && event.key.empty());
  if (needs_title && event.title.empty()) {
    return crdt::Error("title: is missing; the body has no value for " +
                       escape_control(comma_list(mapping.title.templates)));
  }
  if (event.key.empty()) {
    auto identity = joined_labels(identifying);
    identity.erase("severity");
    event.key = to_string(crdt::request_id_of({event.title, json_text(identity)}));
  }
  return event;
}

}  // namespace slack::alerts
