#include "slack/domain/incident/hooks.h"

#include <algorithm>
#include <string_view>

#include "crdt/repository/read_view.h"
#include "slack/domain/incident/change/purge.h"
#include "slack/domain/incident/links/links.h"
#include "slack/domain/incident/links/series.h"
#include "slack/domain/incident/settings/reviews.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/oncall/review.h"

namespace slack::incident {
namespace {

// A channel has several first incidents after a merge, and one under another name if its id has
// changed or Muster has created it. `name` ends with a number for one incident of the channel.
crdt::Result<std::vector<std::string>> incident_keys_of(crdt::ReadView& repository,
                                                        const std::string& installation,
                                                        const std::string& name) {
  const ChannelId asked{installation, name};
  const ChannelId channel = asked.numbered(1);
  const auto links = repository.copy_of(std::string(kLinkKeyPrefix) + channel.channel);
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

void review_paging_of_settings(const ApplyPreview& preview, std::vector<std::string>& warnings) {
  const auto settings = parse_stored(preview.value(kSettingsKey), read_settings);
  for (std::size_t i = 0; settings && i < settings->severities.size(); ++i) {
    oncall::warn_unless_pageable(preview, "$.settings.severities[" + std::to_string(i) + "].page",
                                 settings->severities[i].page, warnings);
  }
  for (const auto& [key, value] : preview.values) {
    if (!key.starts_with(kPlaybookKeyPrefix)) continue;
    const std::string name = key.substr(kPlaybookKeyPrefix.size());
    if (const auto playbook = parse_stored(value, read_playbook)) {
      oncall::warn_unless_pageable(preview, "$.playbooks." + name + ".page", playbook->page,
                                   warnings);
    }
  }
}

void review_postmortem_severities(const ApplyPreview& preview, std::vector<std::string>& warnings) {
  const auto settings = parse_stored(preview.value(kSettingsKey), read_settings);
  const auto reviews = parse_stored(preview.value(kReviewsKey), read_review_settings);
  if (!settings || !reviews) return;
  for (const std::string& severity : reviews->postmortem_severities) {
    warn_unless_severity(*settings, "$.reviews.postmortem_severities", severity, warnings);
  }
}

crdt::Result<void> admit_settings(const ApplyPreview& preview) {
  const auto settings = parse_stored(preview.value(kSettingsKey), read_settings);
  if (!settings || !oncall::has_peer_without_paging(preview)) return {};
  const bool pages = std::ranges::any_of(settings->severities,
                                         [](const Severity& one) { return !one.page.empty(); });
  if (!pages || (settings->declare.permits("", "") && settings->resolve.permits("", ""))) return {};
  return crdt::Error(
      "$.settings: some peers run a release without paging, and would ignore the permissions in "
      "settings that have \"page\"; upgrade them first");
}

}  // namespace

Hooks incident_hooks() {
  return {.shared_keys = {{.key = kSettingsKey,
                           .validate = validate_single<read_settings>,
                           .read = read_settings,
                           .section = "settings",
                           .review = review_paging_of_settings,
                           .admit = admit_settings},
                          {.key = kPlaybookKeyPrefix,
                           .validate = validate_named<read_playbook>,
                           .read = read_playbook,
                           .section = "playbooks",
                           .count_max = kPlaybooksMax},
                          {.key = kReviewsKey,
                           .validate = validate_single<read_review_settings>,
                           .read = read_review_settings,
                           .section = "reviews",
                           .review = review_postmortem_severities}},
          .purge_rules = {{kChannelKeyPrefix, incident_keys_of, newest_content, purge_incident}}};
}

void warn_unless_severity(const Settings& settings, const std::string& path,
                          const std::string& value, std::vector<std::string>& warnings) {
  if (value.empty() || find_severity(settings, value) != nullptr) return;
  warnings.push_back(path + ": \"" + value + "\" is not a configured severity");
}

}  // namespace slack::incident
