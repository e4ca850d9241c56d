#include "slack/domain/changes/mistakes.h"
#include "slack/runtime/feature/shared_config.h"

#include <re2/re2.h>

#include <algorithm>
#include <functional>
#include <nlohmann/json.hpp>
#include <set>
#include <span>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/pattern_mistakes.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/alert/model/rules.h"

namespace slack::changes {
namespace {

constexpr std::string_view kSectionsWithMistakes[] = {
    "alerts", "heartbeats", "maintenance", "playbooks", "reviews", "services", "sources"};

// A place that names a severity. A condition on an alert's label is none, because a monitor can
// send any word.
struct SeverityPlace {
  std::string_view section;
  std::string_view path;     // As in ReferenceKind.
  bool takes_words = false;  // Such as "critical".
};

constexpr SeverityPlace kSeverityPlaces[] = {
    {"alerts", "rules/severity"},         {"heartbeats", "severity", true},
    {"playbooks", "match/severity"},      {"playbooks", "match/severity/is"},
    {"playbooks", "match/severity/not"},  {"playbooks", "severities"},
    {"reviews", "postmortem_severities"}, {"services", "incident", true},
    {"services", "urgent", true},         {"sources", "severity", true},
    {"sources", "severity/map/*", true}};

using VisitWord = std::function<void(const std::string& path, const std::string& word)>;

// `rest` is the part of a SeverityPlace's path below `value`.
void for_each_word(const nlohmann::json& value, const std::string& path, std::string_view rest,
                   const VisitWord& visit) {
  if (value.is_array()) {
    for (std::size_t i = 0; i < value.size(); ++i)
      for_each_word(value[i], crdt::concat(path, "[", std::to_string(i), "]"), rest, visit);
  } else if (value.is_object() && !rest.empty()) {
    const std::string_view key = rest.substr(0, rest.find('/'));
    rest.remove_prefix(std::min(key.size() + 1, rest.size()));
    for (const auto& item : value.items()) {
      if (key == "*" || key == item.key())
        for_each_word(item.value(), crdt::concat(path, ".", item.key()), rest, visit);
    }
  } else if (rest.empty() && (value.is_string() || value.is_number())) {
    visit(path, to_lower(trim(value.is_string() ? value.get<std::string>() : json_text(value))));
  }
}

std::string severity_labels(std::span<const incident::Severity> severities) {
  return escape_control(comma_list(severities, &incident::Severity::label));
}

// Returns "" unless the service lists a severity as urgent, but not a higher one.
std::string gap_in_urgent(const nlohmann::json& service, const incident::Settings& settings) {
  std::set<const incident::Severity*> listed;  // The highest first.
  for_each_word(service, "$", "urgent", [&](const std::string&, const std::string& word) {
    listed.insert(alerts::severity_of_word(settings, word));
  });
  if (listed.empty() || listed.contains(nullptr)) return "";
  const std::span<const incident::Severity> needed(settings.severities.data(),
                                                   *listed.rbegin() + 1);
  const auto left_out = std::ranges::find_if_not(
      needed, [&](const incident::Severity& one) { return listed.contains(&one); });
  if (left_out == needed.end()) return "";
  return crdt::concat("$.urgent: it does not list ", escape_control(left_out->label),
                      ", so those alerts wake nobody; write [", severity_labels(needed), "]");
}

// Each starts with "$" and the path within the value.
std::vector<std::string> mistakes_in(const SharedKey& shared, std::string_view json,
                                     const incident::Settings& settings) {
  std::vector<std::string> mistakes;
  if (!std::ranges::contains(kSectionsWithMistakes, shared.section) || json == "null")
    return mistakes;
  for (ValueWarning& warning : review_value(json, shared.read).warnings)
    mistakes.push_back(std::move(warning.text));
  const nlohmann::json value = parse_json(json).value_or(nullptr);
  for (const SeverityPlace& place : kSeverityPlaces) {
    if (place.section != shared.section) continue;
    for_each_word(value, "$", place.path, [&](const std::string& path, const std::string& word) {
      const bool varies = word.contains('*') || word.contains("${");
      const incident::Severity* named = place.takes_words ? alerts::severity_of_word(settings, word)
                                                          : find_severity(settings, word);
      if (word.empty() || varies || named != nullptr) return;
      mistakes.push_back(crdt::concat(escape_control(path), ": ", quote_typed(word),
                                      " is not a configured severity; use ",
                                      severity_labels(settings.severities)));
    });
  }
  if (shared.section != "services") return mistakes;
  if (std::string gap = gap_in_urgent(value, settings); !gap.empty())
    mistakes.push_back(std::move(gap));
  return mistakes;
}

// A mistake stays the same one when its rule or route moves in the list.
std::string without_positions(std::string mistake) {
  static const re2::RE2 kPosition(R"(\[\d+\])");
  re2::RE2::GlobalReplace(&mistake, kPosition, "");
  return mistake;
}

// Returns "" if each of `mistakes` is among `stored`, or may be meant.
std::string first_added(const std::vector<std::string>& mistakes,
                        const std::vector<std::string>& stored) {
  std::multiset<std::string> known;
  for (const std::string& one : stored) known.insert(without_positions(one));
  for (const std::string& one : mistakes) {
    if (known.extract(without_positions(one)).empty() && !one.ends_with(kMayBeMeant)) return one;
  }
  return "";
}

std::vector<std::string> names_to_review(const SharedKey& shared, const ApplyPreview& after) {
  const nlohmann::json* listed = member(after.file, shared.section);
  if (member(after.file, "settings") != nullptr) return after.names(shared.key);
  if (listed == nullptr) return {};
  if (!shared.is_family()) return {""};
  std::vector<std::string> names;
  for (const auto& entry : listed->items()) names.push_back(entry.key());
  return names;
}

}  // namespace

crdt::Result<void> refuse_mistakes(const SharedKey& shared, std::string_view json,
                                   const incident::Settings& settings) {
  std::string added = first_added(mistakes_in(shared, json, settings), {});
  if (added.empty()) return {};
  return crdt::Error(std::move(added));
}

crdt::Result<void> review_mistakes(const SharedKey& shared, const ApplyPreview& before,
                                   const ApplyPreview& after, const std::vector<Rename>& renames,
                                   std::vector<std::string>& warnings) {
  const auto settings = parse_stored(after.value(kSettingsKey), incident::read_settings);
  if (!settings) return {};
  for (const std::string& name : names_to_review(shared, after)) {
    std::string key = crdt::concat(shared.key, name);
    const std::vector<std::string> mistakes = mistakes_in(shared, after.value(key), *settings);
    if (mistakes.empty()) continue;
    const auto rename =
        std::ranges::find(renames, key, [](const Rename& one) { return one.to.key(); });
    if (rename != renames.end()) key = rename->from.key();
    const std::string path = crdt::concat("$.", shared.section, name.empty() ? "" : ".", name);
    // Both values are read with the new severities, so that those can be changed first.
    const std::string added =
        first_added(mistakes, mistakes_in(shared, before.value(key), *settings));
    if (!added.empty()) return crdt::Error(path + added.substr(1));
    for (const std::string& one : mistakes) warnings.push_back(path + one.substr(1));
  }
  return {};
}

}  // namespace slack::changes
