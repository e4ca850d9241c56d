// Schedules, policies, services, contacts, providers, stories, and text in a calendar or a mail.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "crdt/base/duration.h"
#include "node/admin/settings/form.h"
#include "node/admin/settings/provider_form.h"
#include "node/os/time_zone.h"
#include "simulation/long_run/story/story.h"
#include "slack/base/json/json_reader.h"
#include "slack/domain/oncall/contacts/room.h"
#include "slack/domain/oncall/entries/policy.h"
#include "slack/domain/oncall/entries/shifts.h"
#include "slack/domain/oncall/service.h"
#include "slack/features/paging/front/calendar_feed.h"
#include "slack/features/paging/providers/email.h"
#include "slack/features/paging/providers/rooms.h"
#include "slack/features/paging/send/transmit.h"
#include "tests/support/fuzz_target.h"

FUZZ_TARGET(oncall) {
  namespace oncall = slack::oncall;
  if (const auto schedule = slack::parse_stored(bytes, oncall::read_schedule)) {
    const crdt::WallTime from(std::chrono::days(20'240));
    const crdt::WallTime to = from + std::chrono::days(14);
    crdt::WallTime reached = from;
    for (const auto& shift : oncall::shifts_between(*schedule, node::utc_offset_of, from, to)) {
      CHECK(shift.start == reached && shift.end > shift.start);
      reached = shift.end;
    }
    CHECK(reached == to);
  }
  if (const auto policy = slack::parse_stored(bytes, oncall::read_policy))
    CHECK(policy->total_steps() > 0);
  if (const auto service = slack::parse_stored(bytes, oncall::read_service);
      service && service->hours) {
    const crdt::WallTime now(std::chrono::days(20'240));
    const crdt::WallTime opens = service->hours->next_opening(node::utc_offset_of, now);
    CHECK(opens >= now && opens < now + std::chrono::days(9 + 7 * service->hours->holidays.size()));
  }
  if (const auto person = slack::parse_stored(bytes, oncall::read_pageable)) {
    const nlohmann::json written{{"contacts", to_json(person->contacts)}};
    CHECK(slack::parse_input(written.dump(), oncall::read_pageable).value().contacts ==
          person->contacts);
  }

  if (const auto story = simulation::long_run::parse_story(bytes)) {
    for (const auto& [name, problem] : story->problems) CHECK(!story->subject_of(name).empty());
    for (const auto& event : story->events) CHECK(event.at <= story->length);
    CHECK(to_text(*story).starts_with("length: "));
  }

  for (const slack::ConfigSection& section : node::setting_sections()) {
    const auto form =
        node::changed_form(section, nullptr, slack::parse_json(bytes).value_or(nullptr));
    if (form) CHECK(node::overridden_keys(section, *form, *form).empty());
    if (form && section.is_provider)
      CHECK(!node::read_provider_form(section, *form).value().url.empty());
  }
  if (const auto room = slack::parse_input(bytes, oncall::read_room))
    CHECK(room->provider->is_room && room->address.starts_with("http"));
  CHECK(slack::paging::read_attempts(bytes).size() <= bytes.size());
  CHECK(!slack::paging::to_inert_markdown(bytes).contains("@here"));

  CHECK(slack::skipped_parts(bytes, oncall::read_schedule).empty() ==
        slack::parse_input(bytes, oncall::read_schedule).has_value());

  if (const auto duration = crdt::parse_whole<std::chrono::seconds>(bytes))
    CHECK(crdt::parse_duration(crdt::compact_duration(*duration)) == *duration);

  const std::string line = slack::paging::calendar_line("SUMMARY", bytes);
  for (std::size_t at = line.find('\n'); at + 1 < line.size(); at = line.find('\n', at + 1)) {
    CHECK(line[at + 1] == ' ');
  }
  const oncall::Notification notification{
      .id = "1", .user = "U1", .contact = {}, .title = std::string(bytes)};
  const std::string mail =
      slack::paging::mail_call({notification, {.from = "a@example.com"}, {}, {}}).body;
  CHECK(mail.find("\r\n\r\n") > mail.rfind("\r\nContent-Transfer-Encoding: base64"));
}
