#include "slack/features/alerts/formats/mapping.h"

#include <algorithm>
#include <iterator>
#include <nlohmann/json.hpp>

#include "crdt/base/bytes.h"
#include "crdt/base/parse_integer.h"
#include "crdt/base/request_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/credentials.h"
#include "slack/base/text/pattern_mistakes.h"
#include "slack/base/text/printable.h"
#include "slack/base/text/typed_text.h"
#include "slack/features/alerts/formats/salvage.h"
#include "slack/features/alerts/formats/states.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kAlternativesMax = 10;
constexpr auto kUncut = BodyReader::Length::kWhole;

std::optional<SourceKind> source_kind_named(std::string_view name) {
  const std::string word = to_lower(trim(name));
  if (word == "repeats") return SourceKind::kRepeats;
  if (word == "once") return SourceKind::kOnce;
  return word.empty() || word == "events" ? std::optional(SourceKind::kEvents) : std::nullopt;
}

MappedField read_source_kind(const ValueReader& value, oncall::RegexBudget& budget) {
  const std::string constant = value.json().is_string() ? scalar_text(value.json()) : "";
  if (!constant.empty() && source_kind_named(constant)) return {FieldRule{{constant}}};
  MappedField field = read_mapped_field(value, budget);
  for (const FieldRule& rule : field) {
    std::vector<std::string> results;
    for (const auto& [pattern, result] : rule.map) results.push_back(result);
    if (rule.map.empty() && !rule.regex)
      std::ranges::copy_if(rule.templates, std::back_inserter(results), is_constant_template);
    if (rule.map.empty() && rule.regex && !rule.rewrite.contains('\\'))
      results.push_back(rule.rewrite);
    if (!std::ranges::all_of(results,
                             [](const auto& one) { return source_kind_named(one).has_value(); }))
      value.fail("expected repeats, once, events or a placeholder such as ${type}");
  }
  return field;
}

// Also reads a time without a zone as UTC, and Unix time in seconds or milliseconds.
std::optional<crdt::WallTime> parse_failure_time(const std::string& text) {
  if (text.empty()) return std::nullopt;
  if (const auto number = crdt::parse_integer<std::int64_t>(text); number > 0) {
    if (text.size() == 10) return crdt::WallTime(std::chrono::seconds(*number));
    if (text.size() == 13) return crdt::WallTime(std::chrono::milliseconds(*number));
  }
  const auto time = parse_alert_time(text);
  return time ? time : parse_alert_time(text + 'Z');
}

void read_mapped_labels(const ValueReader& root, oncall::RegexBudget& budget, Mapping& mapping) {
  for (const std::string& name : root["labels"].keys()) {
    const ValueReader label = root["labels"][name];
    const bool has_several = label.json().contains("all");
    if (has_several) label.expect_keys({"all"});
    for (const ValueReader& value :
         has_several ? label["all"].items(1, kAlternativesMax) : std::vector{label})
      mapping.labels.emplace(name, read_mapped_field(value, budget));
  }
  mapping.labels_from = read_mapped_field(root["labels_from"], budget);
  for (const FieldRule& rule : mapping.labels_from) {
    if (rule.only_path().empty() && !rule.regex)
      root["labels_from"].fail("expected one placeholder, such as ${tags}, or a list of them");
  }
}

// Returns the plain values at the top of the body that no field of the mapping names. Every
// reader sees labels, so credentials go to `hidden` instead.
nlohmann::json unmapped_values(const Mapping& mapping, const nlohmann::json& body, Labels& hidden) {
  std::string named;
  for (const MappedField* field :
       {&mapping.title, &mapping.key, &mapping.status, &mapping.description, &mapping.url,
        &mapping.runbook_url, &mapping.time, &mapping.labels_from})
    named += to_lower(comma_list(templates_of(*field)));
  nlohmann::json rest = nlohmann::json::object();
  for (const auto& item : body.items()) {
    if (item.value().is_structured() || named.contains("${" + to_lower(item.key()) + '}')) continue;
    const std::string text = scalar_text(item.value());
    const std::string shown = is_credential_field(item.key()) ? "" : sample_of_text(text);
    if (shown != text) add_label(hidden, item.key(), text);
    rest[item.key()] = shown;
  }
  return rest;
}

// Combines the labels that a mapping sets with a body's tags.
struct CollectedLabels {
  Labels all{};
  Labels mapped{};
  Labels identifying{};  // They make the key of an alert that has none.
  Labels hidden{};

  void add_mapped(std::string_view name, std::string_view value) {
    for (Labels* labels : {&all, &mapped, &identifying}) add_label(*labels, name, value);
  }

  // A tag does not add to a label that the mapping sets. A list in the object `given` does not
  // identify an alert, because senders resolve with other lists.
  void add_tags(const LabelList& list, const nlohmann::json& given, bool identifies) {
    Labels tags;
    for (const auto& [name, value] : list) add_label(tags, name, value);
    for (const auto& [name, value] : tags) {
      if (mapped.contains(name)) continue;
      add_label(all, name, value);
      if (identifies && !child(given, name).is_array()) add_label(identifying, name, value);
    }
  }
};

CollectedLabels read_body_labels(const Mapping& mapping, BodyReader& reader) {
  CollectedLabels labels;
  for (const auto& [name, field] : mapping.labels)
    labels.add_mapped(name, reader.read(field, kUncut));
  for (const FieldRule& rule : mapping.labels_from) {
    const bool is_rest = rule.only_path() == "*";
    nlohmann::json made;
    if (is_rest) made = unmapped_values(mapping, reader.find(""), labels.hidden);
    if (rule.regex) made = reader.read(rule, kUncut);
    const nlohmann::json& given =
        made.is_null() ? reader.unwrap(reader.find(rule.only_path())) : made;
    labels.add_tags(list_labels(given), given, !is_rest);
  }
  return labels;
}

std::string key_from_labels(const std::string& title, const Labels& identifying) {
  auto identity = joined_labels(identifying);
  identity.erase("severity");
  return to_string(crdt::request_id_of({title, json_text(identity)}));
}

}  // namespace

bool Mapping::recognizes(BodyReader& body) const {
  return std::ranges::any_of(when, [&](const oncall::Matcher& one) { return body.matches(one); });
}

bool Mapping::recognizes_by_title(BodyReader& body) const {
  return std::ranges::any_of(when, [&](const oncall::Matcher& one) {
    return one.patterns.contains("title") && body.matches(one);
  });
}

std::vector<oncall::Matcher> read_when(const ValueReader& value, oncall::RegexBudget& budget) {
  std::vector<oncall::Matcher> all;
  if (!value.present()) return all;
  for (const ValueReader& item :
       value.json().is_array() ? value.items(1, kAlternativesMax) : std::vector{value}) {
    if (all.emplace_back(oncall::read_matcher(item, budget)).takes_all())
      item.fail(R"(expected the fields that identify the monitor, such as {check.id: "*"})");
    for (const std::string& path : item.keys()) {
      if (path.starts_with('$')) item[path].fail("expected a plain path, such as check.id");
    }
  }
  return all;
}

Mapping read_mapping(const ValueReader& root) {
  root.expect_keys({"description", "failing_since", "key", "kind", "labels", "labels_from",
                    "runbook_url", "severity", "status", "time", "title", "url", "when"});
  if (!root["title"].present())
    root["title"].fail(R"(is missing; expected a text such as "${monitor.name} is down")");
  oncall::RegexBudget budget;
  Mapping mapping{.title = read_mapped_field(root["title"], budget),
                  .key = read_mapped_field(root["key"], budget),
                  .status = read_mapped_field(root["status"], budget, FieldUse::kStatus),
                  .severity = read_mapped_field(root["severity"], budget),
                  .description = read_mapped_field(root["description"], budget),
                  .url = read_mapped_field(root["url"], budget),
                  .runbook_url = read_mapped_field(root["runbook_url"], budget),
                  .time = read_mapped_field(root["time"], budget),
                  .failing_since = read_mapped_field(root["failing_since"], budget),
                  .kind = read_source_kind(root["kind"], budget),
                  .when = read_when(root["when"], budget)};
  for (const FieldRule& rule : mapping.status) {
    for (const std::string& text : rule.templates) {
      if (rule.map.empty() && is_constant_template(text) && !action_of_status(text))
        root["status"].fail("expected firing, resolved, ignore or a placeholder such as ${state}");
    }
  }
  if (std::ranges::any_of(templates_of(mapping.key), is_constant_template))
    root["key"].fail(
        "expected a placeholder such as ${check.id}; a constant would make all alerts one");
  read_mapped_labels(root, budget, mapping);
  if (mapping.key.empty() &&
      std::ranges::all_of(templates_of(mapping.title), is_constant_template)) {
    root["title"].warn(
        crdt::concat("it has no placeholder and there is no `key`, so all alerts with "
                     "the same labels are one; write a field as ${name}",
                     kMayBeMeant),
        false);
  }
  return mapping;
}

crdt::Result<AlertEvent> apply_mapping(const Mapping& mapping, const nlohmann::json& body) {
  BodyReader reader(body);
  const std::string status = reader.read(mapping.status);
  const auto action = action_of_status(status);
  AlertEvent event{action.value_or(EventAction::kTrigger),
                   reader.read(mapping.key),
                   reader.read(mapping.title),
                   reader.read(mapping.severity, kUncut),
                   reader.read(mapping.description),
                   reader.read(mapping.url)};
  event.source = source_kind_named(reader.read(mapping.kind)).value_or(SourceKind::kEvents);
  event.has_own_key = !event.key.empty();
  event.has_unknown_status = !action;
  if (!action) {
    event.note = "The status " + quote_typed(status) +
                 R"( is unknown, so the alert counts as firing. To end it, send "resolved".)";
    if (event.title.empty()) event.title = event.key;
  }
  event.runbook_url = reader.read(mapping.runbook_url);
  event.time = parse_alert_time(reader.read(mapping.time));
  CollectedLabels labels = read_body_labels(mapping, reader);
  event.labels = std::move(labels.all);
  event.hidden_labels = std::move(labels.hidden);
  // Rules see the title under this name.
  if (reader.has_cut() && label_value(event.labels, "alertname").empty()) {
    const std::string title = reader.read(mapping.title, kUncut);
    if (title != event.title) add_label(event.labels, "alertname", title);
  }
  if (reader.is_exhausted()) {
    return crdt::Error("the mapping repeats long values, and makes more than " +
                       std::to_string(kWholeTextBytesMax) + " bytes of text");
  }
  if (event.action == EventAction::kTrigger)
    event.failing_since = parse_failure_time(reader.read(mapping.failing_since));
  const bool needs_title = event.action == EventAction::kTrigger ||
                           (event.action == EventAction::kResolve && event.key.empty());
  if (needs_title && event.title.empty()) {
    return crdt::Error("title: is missing; the body has no value for " +
                       escape_control(comma_list(templates_of(mapping.title))));
  }
  if (event.key.empty()) {
    Labels& identifying = labels.identifying;
    for (auto& label : identifying) label.second = without_terminal_codes(label.second);
    event.key = key_from_labels(without_terminal_codes(event.title), identifying);
  }
  return event;
}

}  // namespace slack::alerts
