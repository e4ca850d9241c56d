#include "slack/domain/incident/hooks.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "crdt/repository/read_view.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/incident/change/purge.h"
#include "slack/domain/incident/links/links.h"
#include "slack/domain/incident/links/series.h"
#include "slack/domain/incident/settings/reviews.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/oncall/review.h"
#include "slack/domain/people/people_list.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::incident {
namespace {

// A channel has several first incidents after a merge, and one under another name if its id has
// changed or Muster has created it. `name` ends with a number for one incident of the channel.
crdt::Result<std::vector<std::string>> incident_keys_of(crdt::ReadView& repository,
                                                        const std::string& installation,
                                                        const std::string& name) {
  const ChannelId asked{installation, name};
  const ChannelId channel = asked.numbered(1);
  const auto links = repository.copy_of(documents::kChannelLink.key(channel.channel));
  if (!links) return links.error();
  std::vector<ChannelId> firsts = linked_incidents(*links, {installation});
  firsts.insert(firsts.begin(), channel);
  std::vector<std::string> keys;
  for (const ChannelId& id : firsts) {
    keys.push_back(id.numbered(asked.number()).incident_key());
    if (asked != channel) continue;
    const auto later = repository.document_keys(series_key_prefix(id), {}, kSeriesLengthMax);
    keys.insert(keys.end(), later.begin(), later.end());
  }
  return keys;
}

// An alert's severity is a name, or a common word that stands for a position in the list.
void warn_of_moved_severities(const ApplyPreview& preview, std::vector<std::string>& warnings) {
  constexpr std::array kWordsByPosition{"critical", "error", "warning", "info"};
  if (preview.peer == nullptr) return;
  const auto stored = preview.peer->document(kSettingsDocument);
  if (!stored) return;
  const auto settings_in = [](std::string_view json) {
    const auto parsed = parse_stored(json, read_settings);
    return parsed ? *parsed : Settings();
  };
  const Settings before = settings_in(config_value(*stored));
  const Settings after = settings_in(preview.value(kSettingsKey));
  const auto is_same = [](const Severity& a, const Severity& b) {
    return a.name == b.name || equal_ignoring_case(a.label, b.label);
  };
  const auto is_kept = [&](const Severity& one) {
    return std::ranges::any_of(after.severities,
                               [&](const Severity& other) { return is_same(one, other); });
  };
  // A team that starts with its own names moves nothing.
  if (config_value(*stored) == "null" && std::ranges::none_of(before.severities, is_kept)) return;
  std::vector<std::string> moves;
  for (std::size_t i = 0; i < kWordsByPosition.size(); ++i) {
    const auto meaning = [&](const Settings& settings) -> const Severity& {
      const Severity* named = find_severity(settings, kWordsByPosition.at(i));
      return named != nullptr ? *named
                              : settings.severities.at(std::min(i, settings.severities.size() - 1));
    };
    if (is_same(meaning(before), meaning(after))) continue;
    moves.push_back(quote_typed(kWordsByPosition.at(i)) + " from " + meaning(before).label +
                    " to " + meaning(after).label);
  }
  if (!moves.empty()) {
    warnings.push_back(
        "$.settings.severities: these severities of alerts, and their synonyms, move: " +
        comma_list(moves));
  }
  for (const Severity& one : before.severities) {
    if (is_kept(one)) continue;
    warnings.push_back("$.settings.severities: " + one.label +
                       " is removed, so alerts that name it can no longer get it");
  }
}

// Alerts can have any label and any service, so only a near miss is a likely mistake.
void warn_of_near_miss(const std::string& place, const std::string& name,
                       const std::vector<std::string>& known, std::vector<std::string>& warnings) {
  const std::string nearest = std::ranges::contains(known, name) ? "" : nearest_of(name, known);
  if (!nearest.empty())
    warnings.push_back(crdt::concat(place, ": ", quote_typed(name), " may be a mistake for ",
                                    quote_typed(nearest)));
}

// A misspelled condition would keep a playbook from ever running.
void review_match(const ApplyPreview& preview, const std::string& path,
                  const oncall::Matcher& match, std::vector<std::string>& warnings) {
  const auto fields = parse_stored(preview.value(kFieldsKey), read_fields);
  if (!fields) return;
  std::vector<std::string> names{"phase", "service", "severity"};
  for (const LabelField& field : *fields) names.push_back(field.name);
  const std::vector<std::string> services = preview.names(oncall::kServiceKeys);
  for (const auto& [label, patterns] : match.patterns) {
    const std::string name = to_lower(label);
    const std::string place = crdt::concat(path, ".match.", escape_control(label));
    warn_of_near_miss(place, name, names, warnings);
    for (const std::string& pattern : patterns) {
      if (pattern.contains('*') || name == "phase" || name == "severity") continue;
      if (name == "service") {
        warn_of_near_miss(place, pattern, services, warnings);
      } else if (const auto value = checked_label_value(*fields, name, pattern); !value) {
        warnings.push_back(place + ": " + value.error().message);
      }
    }
  }
}

// New fields concern the stored playbooks too.
void review_playbooks(const ApplyPreview& preview, std::vector<std::string>& warnings) {
  for (const std::string& name : preview.names(kPlaybookKeyPrefix)) {
    if (!preview.file.contains("fields") && !child(preview.file, "playbooks").contains(name))
      continue;
    const auto playbook =
        parse_stored(preview.value(std::string(kPlaybookKeyPrefix) + name), read_playbook);
    if (!playbook || !playbook->match) continue;
    const std::string path = "$.playbooks." + name;
    review_match(preview, path, *playbook->match, warnings);
    const auto phases = playbook->match->patterns.find("phase");
    if (!playbook->page.empty() && phases != playbook->match->patterns.end() &&
        phases->second == std::vector{std::string(kResolved)})
      warnings.push_back(path + ".page: a resolved incident pages nobody");
  }
}

}  // namespace

Hooks incident_hooks() {
  return {.shared_keys = {{.key = kSettingsKey,
                           .validate = validate_single<read_settings>,
                           .read = read_settings,
                           .section = "settings",
                           .review = in_one_step<&warn_of_moved_severities>,
                           .is_merged = true,
                           .resolve = users::resolve_to_ids},
                          {.key = kPlaybookKeyPrefix,
                           .validate = validate_named<read_playbook>,
                           .read = read_playbook,
                           .section = "playbooks",
                           .count_max = kPlaybooksMax,
                           .review = in_one_step<&review_playbooks>,
                           .resolve = users::resolve_to_ids},
                          {.key = kFieldsKey,
                           .validate = validate_single<read_fields>,
                           .read = read_fields,
                           .section = "fields"},
                          {.key = kReviewsKey,
                           .validate = validate_single<read_review_settings>,
                           .read = read_review_settings,
                           .section = "reviews"}},
          .purge_rules = {
              {documents::kIncident.prefix, incident_keys_of, newest_content, purge_incident}}};
}

void warn_unless_severity(const Settings& settings, const std::string& path,
                          const std::string& value, std::vector<std::string>& warnings) {
  if (value.empty() || find_severity(settings, value) != nullptr) return;
  warnings.push_back(path + ": \"" + value + "\" is not a configured severity");
}

}  // namespace slack::incident
