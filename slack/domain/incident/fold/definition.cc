#include "slack/domain/incident/fold/definition.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <span>

#include "crdt/base/parse_integer.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/json/value_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/incident/fold/facts.h"
#include "slack/domain/incident/settings/fields.h"
#include "slack/domain/incident/settings/settings.h"
#include "slack/domain/incident/vocabulary/history_type.h"

namespace slack::incident {
namespace {

// Each is indexed by its enum.
constexpr std::array<std::string_view, 16> kDimensionNames{
    "type", "workspace", "incident", "severity", "phase", "person",  "actor", "value",
    "task", "hour",      "day",      "week",     "month", "service", "alert", "label.NAME"};
constexpr std::array<std::string_view, 4> kMeasureNames{"since_declared", "task_age", "duration",
                                                        "since_started"};
constexpr std::array<std::string_view, 6> kFunctionNames{"count", "distinct", "sum",
                                                         "min",   "max",      "mean"};
constexpr std::size_t kModelListMax = 100;

template <class Enum>
Enum read_choice(const ValueReader& at, std::string_view word,
                 std::span<const std::string_view> names) {
  const auto found = std::ranges::find(names, word);
  if (found != names.end()) return static_cast<Enum>(found - names.begin());
  at.fail('"' + std::string(word) + "\" is not one of " + comma_list(names));
  return {};
}

Axis read_axis(const ValueReader& at, std::string_view word) {
  constexpr std::string_view kLabelPrefix = "label.";
  if (!word.starts_with(kLabelPrefix)) return {read_choice<Dimension>(at, word, kDimensionNames)};
  Axis axis{Dimension::kLabel, to_lower(word.substr(kLabelPrefix.size()))};
  if (const std::string objection = objection_to_label(axis.label); !objection.empty())
    at.fail(objection);
  return axis;
}

// A single value stands for a list of one.
std::vector<ValueReader> one_or_many(const ValueReader& value, std::size_t count_min,
                                     std::size_t count_max) {
  if (!value.present() && count_min == 0) return {};
  if (!value.present()) value.fail("this key is required");
  return value.json().is_array() ? value.items(count_min, count_max) : std::vector{value};
}

std::string word_in(const ValueReader& value) { return to_lower(value.text(1, 100)); }

// Patterns match only recorded events, so that "*" counts each event once.
Names fact_types_matching(std::string_view pattern) {
  Names types;
  if (pattern == kAcknowledged || pattern == kPhaseEnded) types.emplace(pattern);
  for (const EventType type : event_types_matching(pattern)) types.emplace(name_of(type));
  for (const std::string_view type : history_types_matching(pattern)) types.emplace(type);
  return types;
}

void read_event_types(const ValueReader& item, Names& events) {
  const std::string word = word_in(item);
  Names types = fact_types_matching(word);
  if (!types.empty()) return events.merge(types);
  Names all = fact_types_matching("*");
  all.insert({std::string(kAcknowledged), std::string(kPhaseEnded)});
  Names family = all;
  family.insert(kHistoryTypeNames.begin(), kHistoryTypeNames.end());
  const std::string start = word.substr(0, word.find_first_of("._ "));
  std::erase_if(family, [&](const std::string& type) { return !type.starts_with(start); });
  item.fail("unknown event type \"" + word + "\"; use " +
            comma_list(family.empty() ? all : family));
}

// Refuses a value that the field can never have.
std::string read_filter_value(const ValueReader& item, Dimension dimension, const Model& model) {
  std::string value = to_lower(item.text(0, 100));
  if (value.empty()) return value;
  if (dimension == Dimension::kPhase) std::ignore = read_choice<int>(item, value, kPhases);
  if (dimension == Dimension::kPerson || dimension == Dimension::kActor) {
    std::ignore = read_person_or_group_id(item, "a user's id, such as U012AB3CD");
  }
  if (dimension == Dimension::kWorkspace) {
    std::ignore = read_slack_id(item, "TE", "a workspace's id, such as T012AB3CD");
  }
  if (dimension == Dimension::kIncident && !ChannelId::from_name(value)) {
    item.fail("expected a workspace and a channel, such as T012AB3CD/C061EG9T2");
  }
  if (dimension == Dimension::kType && !model.events.contains(value)) {
    item.fail("this type is not among the model's events");
  }
  return value;
}

void check_measure(const ValueReader& item, Measure measure, const Names& events) {
  const auto has_task = [](const std::string& type) {
    return type.starts_with("task.") || type.starts_with("note.") || type.starts_with("followup.");
  };
  if (measure == Measure::kDuration && !events.contains(kPhaseEnded)) {
    item.fail("only phase.ended has a duration; other events have since_declared or task_age");
  } else if (measure == Measure::kTaskAge && std::ranges::none_of(events, has_task)) {
    item.fail("only events about a task have a task_age");
  }
}

// Reads "count" or "FUNCTION(ARGUMENT)".
Aggregate read_aggregate(const ValueReader& item, const Names& events) {
  std::string text = word_in(item);
  std::erase(text, ' ');
  if (text == "count" || text == "count()" || text == "count(*)") return {};
  const std::size_t open = text.find('(');
  const std::string name = text.substr(0, open);
  const std::string argument =
      open == text.npos ? "" : text.substr(open + 1, text.size() - open - 2);
  constexpr unsigned kNoPercent = 101;
  unsigned percent = name == "median" ? 50 : kNoPercent;
  if (name.starts_with('p'))
    percent = crdt::parse_integer<unsigned>(name.substr(1)).value_or(percent);
  const bool is_percentile = percent < kNoPercent;
  const auto* function = std::ranges::find(kFunctionNames, name);
  const bool known = is_percentile || (function != kFunctionNames.end() && name != "count");
  if (!known || argument.empty() || !text.ends_with(')')) {
    item.fail(
        "expected count, distinct(FIELD), or sum, min, max, mean, median or p0 to p100 of a "
        "measure, as in p90(since_declared)");
    return {};
  }
  Aggregate aggregate{name + '_' + argument, Function::kPercentile};
  if (!is_percentile) aggregate.function = static_cast<Function>(function - kFunctionNames.begin());
  aggregate.percent = is_percentile ? percent : 0;
  if (aggregate.function == Function::kDistinct) {
    aggregate.axis = read_axis(item, argument);
  } else {
    aggregate.measure = read_choice<Measure>(item, argument, kMeasureNames);
    check_measure(item, aggregate.measure, events);
  }
  return aggregate;
}

void read_model_filter(const ValueReader& filter, Model& model) {
  if (!filter.present()) return;
  if (!filter.json().is_object())
    return filter.fail(R"(expected an object such as {"severity": 1})");
  for (const auto& member : filter.json().items()) {
    const ValueReader value = filter[member.key()];
    if (member.key() == "since" || member.key() == "until") {
      const auto date = parse_date(value.text(0, 100));
      if (!date) value.fail("expected a date such as 2026-03-01");
      (member.key() == "since" ? model.since : model.until) = date;
      continue;
    }
    const Axis axis = read_axis(value, member.key());
    for (const ValueReader& item : one_or_many(value, 1, kModelListMax)) {
      model.filter[axis].insert(read_filter_value(item, axis.dimension, model));
    }
  }
  if (model.since && model.until && *model.until < *model.since) {
    filter["until"].fail("this date is before \"since\"");
  }
}

std::chrono::minutes read_utc_offset(const ValueReader& value) {
  if (!value.present()) return {};
  const std::string text = value.text(1, 100);
  const bool west = text.starts_with('-');
  const auto size = west || text.starts_with('+') ? parse_clock(text.substr(1)) : std::nullopt;
  if (!size || *size > std::chrono::hours(14)) {
    value.fail(R"(expected an offset such as "+09:00" or "-03:30")");
    return {};
  }
  return std::chrono::floor<std::chrono::minutes>(*size) * (west ? -1 : 1);
}

}  // namespace

std::string name_of(const Axis& axis) {
  if (axis.dimension == Dimension::kLabel) return "label." + axis.label;
  return std::string(kDimensionNames[static_cast<std::size_t>(axis.dimension)]);
}

crdt::Result<Model> parse_model(std::string_view name, std::string_view json) {
  if (!is_setting_name(name)) return crdt::Error("$: " + std::string(kSettingNameRule));
  if (name == kStatsModel) return crdt::Error("$: the built-in model has this name");
  const auto parsed = parse_json(json);
  if (!parsed) return crdt::Error("$: expected JSON");
  std::optional<crdt::Error> error;
  const ValueReader root(*parsed, error);
  root.expect_keys({"aggregate", "description", "events", "filter", "group_by", "utc_offset"});
  if (root["description"].present()) std::ignore = root["description"].text(0, 200);
  Model model;
  for (const ValueReader& item : one_or_many(root["events"], 1, kModelListMax)) {
    read_event_types(item, model.events);
  }
  read_model_filter(root["filter"], model);
  for (const ValueReader& item : one_or_many(root["group_by"], 0, kGroupKeysMax)) {
    Axis axis = read_axis(item, word_in(item));
    if (std::ranges::contains(model.group_by, axis)) item.fail("it is listed twice");
    model.group_by.push_back(std::move(axis));
  }
  for (const ValueReader& item : one_or_many(root["aggregate"], 1, kAggregatesMax)) {
    Aggregate aggregate = read_aggregate(item, model.events);
    if (std::ranges::contains(model.aggregates, aggregate.column, &Aggregate::column)) {
      item.fail("it is listed twice");
    }
    model.aggregates.push_back(std::move(aggregate));
  }
  model.utc_offset = read_utc_offset(root["utc_offset"]);
  if (error) return *error;
  return model;
}

}  // namespace slack::incident
