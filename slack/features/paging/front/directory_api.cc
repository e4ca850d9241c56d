#include "slack/features/paging/front/directory_api.h"

#include <nlohmann/json.hpp>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/domain/oncall/contacts/room.h"
#include "slack/domain/oncall/references.h"
#include "slack/domain/oncall/teams.h"
#include "slack/features/paging/front/schedule_api.h"
#include "slack/features/paging/front/setup_report.h"

namespace slack::paging {
namespace {

class DirectoryWriter : public SetupReport {
 public:
  explicit DirectoryWriter(const OnCallRequest& call) : SetupReport(call) {
    body = {{"fallback", text_or_null(setup.safeguards().fallback)},
            {"channels", nlohmann::json::array()},
            {"people", nlohmann::json::array()}};
    for (const Provider* provider : contact_providers()) {
      if (can_send(context, *provider)) body["channels"].push_back(provider->name);
    }
    add_named_people(steps, setup, named_);
    list("teams", kTeamKeys, std::bind_front(&DirectoryWriter::team_entry, this));
    list("schedules", kScheduleKeys, std::bind_front(&DirectoryWriter::owned, this, kScheduleKeys));
    list("policies", kPolicyKeys, std::bind_front(&DirectoryWriter::owned, this, kPolicyKeys));
    list("services", kServiceKeys, std::bind_front(&DirectoryWriter::owned, this, kServiceKeys));
    list("rooms", kRoomKeys, std::identity());
    steps.for_each([this] { return named_; },
                   [this](const std::string& user) {
                     if (PersonId(user).is_person()) body["people"].push_back(person(user));
                   });
  }

 private:
  void list(const char* key, std::string_view family,
            const std::function<nlohmann::json(const std::string&)>& describe) {
    body[key] = nlohmann::json::array();
    setup.reader().visit_names(steps, family, [this, key, describe](const std::string& name) {
      body[key].push_back(describe(name));
    });
  }

  nlohmann::json team_entry(const std::string& name) {
    const Team team = teams_.find(name).value_or(Team());
    named_.insert(team.members.begin(), team.members.end());
    return {{"name", name},
            {"title", team.name.empty() ? name : team.name},
            {"members", team.members},
            {"managers", team.managers}};
  }

  nlohmann::json owned(std::string_view family, const std::string& name) {
    nlohmann::json one{{"name", name},
                       {"title", display_name(setup.reader(), family, name)},
                       {"team", text_or_null(teams_.owner_of(family, name))}};
    if (family == kServiceKeys) one["policy"] = setup.service(name).value_or(Service()).policy;
    if (family != kScheduleKeys) return one;
    const CurrentShift duty = shift_at(setup.schedule(name).value_or(Schedule()),
                                       setup.peer().utc_offset, setup.peer().now);
    one.update({{"person", first_or_null(duty.people)},
                {"people", duty.people},
                {"until", text_or_null(duty.until ? timestamp_text(*duty.until) : "")},
                {"next", first_or_null(duty.next)}});
    return one;
  }

  nlohmann::json person(const std::string& user) {
    const users::Profile& profile = setup.people().profile(user);
    std::set<std::string_view> channels;
    for (const Contact& contact : setup.contacts(user)) channels.insert(contact.provider->name);
    nlohmann::json out{{"id", user},
                       {"entry", setup.people().entry_of(user)},
                       {"name", setup.label(user)},
                       {"zone", text_or_null(users::home_zone(setup.people(), user))},
                       {"away", setup.is_away(user, setup.peer().now)},
                       {"listed", profile.is_listed},
                       {"operator", profile.is_operator},
                       {"deactivated", setup.is_deactivated(user)},
                       {"channels", channels}};
    if (caller.role == Role::kOperator) out["email"] = text_or_null(profile.email);
    return out;
  }

  Teams teams_{setup};
  std::set<std::string> named_;
};

}  // namespace

void get_directory(const OnCallRequest& call, const Respond& respond) {
  static constexpr LongKind kDirectories{"this peer is writing too many directories; try again",
                                         LongKind::Order::kOneByOne, 256};
  SetupReport::send(std::make_shared<DirectoryWriter>(call), kDirectories, respond);
}

}  // namespace slack::paging
