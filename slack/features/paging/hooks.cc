#include "slack/features/paging/hooks.h"

#include <algorithm>
#include <memory>
#include <nlohmann/json.hpp>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/domain/oncall/contacts/public_topics.h"
#include "slack/domain/oncall/contacts/room.h"
#include "slack/domain/oncall/entries/spelling.h"
#include "slack/domain/oncall/entries/values.h"
#include "slack/domain/oncall/maintenance.h"
#include "slack/domain/oncall/review.h"
#include "slack/domain/oncall/teams.h"
#include "slack/features/paging/config.h"
#include "slack/features/paging/front/schedule_api.h"
#include "slack/runtime/feature/shared_config.h"
#include "slack/runtime/work/outbox.h"

namespace slack::paging {
namespace {

constexpr std::size_t kOnCallEntriesMax = 10'000;  // In each section.
constexpr std::size_t kRoomsMax = 2'000;
constexpr std::size_t kDeclaredWindowsMax = 200;

bool is_address(std::string_view key) {
  return key != kDirectMessages && find_provider(key) != nullptr;
}

crdt::Result<void> validate_pageable(std::string_view name, std::string_view json) {
  if (json == "null") return {};
  if (!is_handle(name) &&
      (!PersonId(name).is_slack_user() || std::ranges::any_of(name, is_lower))) {
    return crdt::Error("$: the name must be a handle, or a Slack user id such as U012AB3CD; " +
                       std::string(kHandleRule));
  }
  return error_of(parse_input(json, read_pageable));
}

crdt::Result<void> admit_contacts(const ApplyPreview& preview) {
  const AppSettings& settings = preview.peer->settings;
  OnCallSetup stored(*preview.peer);
  OnCallSetup planned(preview);
  for (const auto& entry : child(preview.file, "people").items()) {
    const std::string& name = entry.key();
    const std::vector<Contact> contacts =
        contacts_in_entry(preview.value(crdt::concat(kPeopleKeys, name)));
    if (refuse_guessable_topics(settings, contacts, {})) continue;
    std::vector<Contact> present = contacts_in_entry(stored.reader().value(kPeopleKeys, name));
    add_other_contacts(present, stored.person(planned.people().id_of(name)).contacts);
    if (const auto safe = refuse_guessable_topics(settings, contacts, present); !safe)
      return crdt::Error(crdt::concat("$.people.", name, safe.error().message));
  }
  return {};
}

void review_on_call(work::Steps& steps, const ApplyPreview& preview,
                    std::vector<std::string>& warnings) {
  const bool concerned = std::ranges::any_of(
      std::array{"maintenance", "people", "schedules", "policies", "rooms", "services", "teams"},
      [&](const char* section) { return member(preview.file, section) != nullptr; });
  if (preview.peer == nullptr || !concerned) return;
  const auto setup = std::make_shared<OnCallSetup>(preview);
  const auto findings = std::make_shared<Findings>();
  review(steps, *setup, *findings);
  steps.then([setup, findings, &warnings] {
    for (const Finding& finding : *findings) warnings.push_back(finding.message);
  });
}

}  // namespace

Hooks paging_hooks() {
  return {.shared_keys = {{.key = kPeopleKeys,
                           .validate = validate_pageable,
                           .read = read_pageable,
                           .respell = respell_times,
                           .section = "people",
                           .count_max = kOnCallEntriesMax,
                           .admit = admit_contacts,
                           .is_private = true,
                           .is_merged = true,
                           .is_secret = is_address,
                           .authorize = authorize_manager},
                          {.key = kTeamKeys,
                           .validate = validate_named<read_team>,
                           .read = read_team,
                           .section = "teams",
                           .count_max = kOnCallEntriesMax,
                           .admit = admit_profiles,
                           .is_merged = true,
                           .resolve = users::resolve_to_handles,
                           .authorize = authorize_manager},
                          {.key = kRoomKeys,
                           .validate = validate_named<read_room>,
                           .read = read_room,
                           .section = "rooms",
                           .count_max = kRoomsMax,
                           .is_private = true,
                           .is_merged = true,
                           .is_secret = is_address},
                          {.key = kScheduleKeys,
                           .validate = validate_named<read_schedule>,
                           .read = read_schedule,
                           .respell = respell_times,
                           .section = "schedules",
                           .count_max = kOnCallEntriesMax,
                           .is_merged = true,
                           .resolve = resolve_schedules,
                           .authorize = authorize_manager},
                          {.key = kNameHistoryKeys,
                           .validate = validate_single<read_name_history>,
                           .read = read_name_history},
                          {.key = kDeclaredWindowKeys,
                           .validate = validate_named<read_declared_window>,
                           .read = read_declared_window,
                           .respell = respell_times,
                           .section = "maintenance",
                           .count_max = kDeclaredWindowsMax},
                          {.key = kPolicyKeys,
                           .validate = validate_named<read_policy>,
                           .read = read_policy,
                           .respell = respell_times,
                           .section = "policies",
                           .count_max = kOnCallEntriesMax,
                           .review = review_on_call,
                           .is_merged = true,
                           .resolve = users::resolve_to_handles,
                           .authorize = authorize_manager}},
          .config_sections = {config_section()},
          .health_checks = {{kOnCallWarningsPath, listed_warnings}},
          // One for each outbox. Direct messages need none, which leaves room for test pages,
          // sign-in links and polls.
          .requests_max = providers().size() * work::kRequestsInFlightMax};
}

}  // namespace slack::paging
