#include "slack/domain/alert/model/severity_names.h"

#include <algorithm>
#include <span>
#include <string>

#include "slack/base/text/ascii.h"

namespace slack::alerts {
namespace {

bool is_severity_label(std::string_view name) { return equal_ignoring_case(name, "severity"); }

// Visits the plain patterns of each condition on the severity, negated or not.
template <class Match, class Visit>
void for_each_severity_list(Match& match, Visit visit) {
  for (auto& [label, patterns] : match.patterns) {
    if (is_severity_label(label)) visit(patterns);
  }
  for (auto& test : match.tests) {
    if (is_severity_label(test.label)) visit(test.patterns);
  }
}

// A rule can have given the severity, so the result may be any text, or "" for a missing label.
std::string own_word_for(const Severity& severity, const Settings& settings, const Labels& labels) {
  for (const std::string_view value : label_values(labels, "severity")) {
    std::string word = to_lower(value);
    if (severity_of_word(settings, word) == &severity) return word;
  }
  return to_lower(label_value(labels, "severity"));
}

bool differs_only_by_listing(const oncall::Matcher& later, const oncall::Matcher& first,
                             const std::string& word) {
  return std::ranges::equal(later.patterns, first.patterns,
                            [&](const auto& a, const auto& b) {
                              return is_severity_label(a.first) && is_severity_label(b.first)
                                         ? std::ranges::count(a.second, word) > 0
                                         : a == b;
                            }) &&
         std::ranges::any_of(later.patterns,
                             [](const auto& one) { return is_severity_label(one.first); });
}

template <class Owner, class Entry>
std::optional<Owner> with_word_in(const Owner& owner, std::vector<Entry> Owner::* list,
                                  const Settings& settings, const Severity* severity,
                                  const Labels& labels) {
  std::optional<Owner> copy;
  const std::span<const Entry> entries = owner.*list;
  if (severity == nullptr || entries.empty()) return copy;
  const std::string word = own_word_for(*severity, settings, labels);
  const auto lacks_word = [&](const std::vector<std::string>& patterns) {
    return !std::ranges::contains(patterns, word) &&
           std::ranges::any_of(patterns, [&](const std::string& pattern) {
             return severity_of_word(settings, pattern) == severity;
           });
  };
  for (std::size_t i = 0; i < entries.size(); ++i) {
    bool changes = false;
    for_each_severity_list(entries[i].match,
                           [&](const auto& patterns) { changes |= lacks_word(patterns); });
    const auto keeps_word = [&](const Entry& later) {
      return differs_only_by_listing(later.match, entries[i].match, word);
    };
    if (!changes || std::ranges::any_of(entries.subspan(i + 1), keeps_word)) continue;
    if (!copy) copy = owner;
    for_each_severity_list(((*copy).*list)[i].match, [&](std::vector<std::string>& patterns) {
      if (lacks_word(patterns)) patterns.push_back(word);
    });
  }
  return copy;
}

}  // namespace

std::optional<Rules> with_alerts_word(const Rules& rules, const Settings& settings,
                                      const Severity* severity, const Labels& labels) {
  return with_word_in(rules, &Rules::rules, settings, severity, labels);
}

std::optional<oncall::Service> with_alerts_word(const oncall::Service& service,
                                                const Settings& settings, const Severity* severity,
                                                const Labels& labels) {
  return with_word_in(service, &oncall::Service::routes, settings, severity, labels);
}

}  // namespace slack::alerts
