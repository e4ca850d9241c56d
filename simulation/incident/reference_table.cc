#include "simulation/incident/reference_table.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <numeric>
#include <set>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"

namespace simulation {
namespace {

constexpr double kPercentileError = 0.008;
constexpr double kMeanError = 0.050001;  // Half of the last decimal.
constexpr std::size_t kDistinctExactBelow = 4'096;
constexpr double kDistinctError = 0.08;  // Five standard errors.

// A number may be lower or higher than `exact` by the given amounts.
struct ReferenceCell {
  nlohmann::json exact;
  double below = 0;
  double above = 0;

  [[nodiscard]] bool allows(const nlohmann::json& value) const {
    if (!exact.is_number() || !value.is_number()) return value == exact;
    const double error = value.get<double>() - exact.get<double>();
    return -below <= error && error <= above;
  }
};
using ReferenceRow = std::map<std::string, ReferenceCell>;  // By column.

ReferenceCell text_cell(const std::string& text) {
  return {text.empty() ? nlohmann::json() : nlohmann::json(text)};
}

ReferenceCell measure_cell(const std::string& function, std::vector<std::int64_t> values) {
  const std::int64_t sum = std::accumulate(values.begin(), values.end(), std::int64_t{0});
  if (function == "sum") return {sum};
  if (values.empty()) return {};
  std::ranges::sort(values);
  if (function == "min") return {values.front()};
  if (function == "max") return {values.back()};
  if (function == "mean") {
    return {static_cast<double>(sum) / static_cast<double>(values.size()), kMeanError, kMeanError};
  }
  const std::size_t percent = function == "median" ? 50 : std::stoul(function.substr(1));
  std::size_t count = 1;
  while (count * 100 < percent * values.size()) ++count;
  return {values[count - 1], 0, static_cast<double>(values[count - 1]) * kPercentileError};
}

std::vector<std::string> listed_words(const nlohmann::json& value) {
  std::vector<std::string> words;
  // Iteration visits a single value once, and null never.
  for (const nlohmann::json& item : value) {
    words.push_back(slack::to_lower(item.is_string() ? item.get<std::string>() : item.dump()));
  }
  return words;
}

class ReferenceModel {
 public:
  ReferenceModel(const ReferenceFacts& facts, const nlohmann::json& definition)
      : facts_(facts), definition_(definition), types_(listed_words(definition.at("events"))) {
    const std::string offset = definition.value("utc_offset", "+00:00");
    offset_ = slack::parse_clock(offset.substr(1)).value() * (offset.front() == '-' ? -1 : 1);
  }

  [[nodiscard]] std::vector<ReferenceRow> rows() const {
    const std::vector<std::string> fields = listed_words(slack::child(definition_, "group_by"));
    std::map<std::vector<std::string>, Events> groups;
    if (fields.empty()) groups[{}] = {};
    for (const ReferenceEvent& event : facts_.events) {
      if (!has_type(event) || !passes_filter(event)) continue;
      std::vector<std::string> key(fields.size());
      for (std::size_t i = 0; i < fields.size(); ++i) key[i] = field(event, fields[i]);
      groups[key].push_back(&event);
    }
    std::vector<ReferenceRow> rows;
    for (const auto& [key, events] : groups) {
      ReferenceRow& row = rows.emplace_back();
      for (std::size_t i = 0; i < fields.size(); ++i) row[fields[i]] = text_cell(key[i]);
      for (const std::string& aggregate : listed_words(definition_.at("aggregate"))) {
        row.insert(column(aggregate, events));
      }
    }
    return rows;
  }

 private:
  using Events = std::vector<const ReferenceEvent*>;

  [[nodiscard]] std::string field(const ReferenceEvent& event, const std::string& name) const {
    if (const auto found = event.fields.find(name); found != event.fields.end()) {
      return found->second;
    }
    constexpr std::int64_t kDaySeconds = 86'400;
    const std::int64_t local = event.time + offset_.count();
    const std::int64_t day = local / kDaySeconds;
    const auto date = [](std::int64_t days) {
      return slack::date_text(std::chrono::sys_days(std::chrono::days(days)));
    };
    if (name == "hour") return std::to_string(100 + local % kDaySeconds / 3'600).substr(1);
    if (name == "day") return date(day);
    if (name == "week") return date(day - (day + 3) % 7);  // Day 0 was a Thursday.
    return name == "month" ? date(day).substr(0, 7) : "";
  }

  [[nodiscard]] bool has_type(const ReferenceEvent& event) const {
    const std::string& type = event.fields.at("type");
    return std::ranges::any_of(types_, [&](std::string_view pattern) {
      if (!pattern.ends_with('*')) return type == pattern;
      return !event.derived && type.starts_with(pattern.substr(0, pattern.size() - 1));
    });
  }

  [[nodiscard]] bool passes(const ReferenceEvent& event, const std::string& name,
                            const std::vector<std::string>& words) const {
    if (name == "since") return field(event, "day") >= words.front();
    if (name == "until") return field(event, "day") <= words.front();
    const auto listed = [&](const std::string& value) {
      return std::ranges::contains(words, slack::to_lower(value));
    };
    const std::string value = field(event, name);
    const auto label = facts_.severity_labels.find(value);
    return listed(value) ||
           (name == "severity" && label != facts_.severity_labels.end() && listed(label->second));
  }

  [[nodiscard]] bool passes_filter(const ReferenceEvent& event) const {
    bool all = true;
    for (const auto& condition : slack::child(definition_, "filter").items()) {
      all = all && passes(event, condition.key(), listed_words(condition.value()));
    }
    return all;
  }

  [[nodiscard]] ReferenceRow::value_type column(const std::string& aggregate,
                                                const Events& events) const {
    if (aggregate == "count") return {aggregate, ReferenceCell{events.size()}};
    const std::size_t open = aggregate.find('(');
    const std::string function = aggregate.substr(0, open);
    const std::string argument = aggregate.substr(open + 1, aggregate.size() - open - 2);
    const std::string name = function + '_' + argument;
    if (function == "distinct") {
      std::set<std::string> values;
      for (const ReferenceEvent* event : events) values.insert(field(*event, argument));
      values.erase("");
      const double error = values.size() < kDistinctExactBelow
                               ? 0
                               : static_cast<double>(values.size()) * kDistinctError;
      return {name, ReferenceCell{values.size(), error, error}};
    }
    std::vector<std::int64_t> values;
    for (const ReferenceEvent* event : events) {
      if (event->measures.contains(argument)) values.push_back(event->measures.at(argument));
    }
    return {name, measure_cell(function, std::move(values))};
  }

  const ReferenceFacts& facts_;
  const nlohmann::json& definition_;
  std::vector<std::string> types_;
  std::chrono::seconds offset_{};
};

std::vector<ReferenceRow> stats_rows(const ReferenceFacts& facts) {
  std::map<std::string, std::vector<ReferenceIncident>> groups;
  for (const ReferenceIncident& one : facts.incidents) groups[one.severity].push_back(one);
  std::vector<ReferenceRow> rows;
  for (const auto& [severity, incidents] : groups) {
    std::vector<std::int64_t> acknowledged;
    std::vector<std::int64_t> resolved;
    std::int64_t follow_ups = 0;
    for (const ReferenceIncident& one : incidents) {
      if (one.acknowledged_after) acknowledged.push_back(*one.acknowledged_after);
      if (one.resolved_after) resolved.push_back(*one.resolved_after);
      follow_ups += one.open_follow_ups;
    }
    ReferenceRow& row = rows.emplace_back();
    row["severity"] = text_cell(severity);
    row["incidents"].exact = incidents.size();
    row["resolved"].exact = resolved.size();
    row["open_follow_ups"].exact = follow_ups;
    for (const std::string function : {"median", "p90"}) {
      row[function + "_acknowledge"] = measure_cell(function, acknowledged);
      row[function + "_resolve"] = measure_cell(function, resolved);
    }
  }
  return rows;
}

std::string wrong_rows(const std::vector<ReferenceRow>& expected, const nlohmann::json& rows) {
  if (rows.size() != expected.size()) {
    return "has " + std::to_string(rows.size()) + " rows, not " + std::to_string(expected.size());
  }
  for (std::size_t i = 0; i < expected.size(); ++i) {
    if (rows[i].size() != expected[i].size()) return "has the wrong columns in " + rows[i].dump();
    for (const auto& [column, cell] : expected[i]) {
      if (rows[i].contains(column) && cell.allows(rows[i][column])) continue;
      return "has " + rows[i].dump() + ", but " + column + " is " + cell.exact.dump();
    }
  }
  return {};
}

}  // namespace

std::string wrong_result(const ReferenceFacts& facts, const std::string& name,
                         const nlohmann::json& result) {
  const nlohmann::json& rows = slack::child(result, "rows");
  if (name == "stats") return wrong_rows(stats_rows(facts), rows);
  const auto stored = facts.definitions.find(name);
  if (stored == facts.definitions.end()) return "is not declared";
  const nlohmann::json definition = nlohmann::json::parse(stored->second);
  if (slack::child(result, "definition") != definition) return "is not " + stored->second;
  const std::string wrong = wrong_rows(ReferenceModel(facts, definition).rows(), rows);
  return wrong.empty() ? "" : wrong + " for " + stored->second;
}

}  // namespace simulation
