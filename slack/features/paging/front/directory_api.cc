#include "slack/features/paging/front/directory_api.h"

#include <nlohmann/json.hpp>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/oncall/provider.h"
#include "slack/domain/oncall/room.h"
#include "slack/domain/oncall/teams.h"
#include "slack/features/paging/front/schedule_api.h"

namespace slack::paging {
namespace {

class DirectoryWriter {
 public:
  explicit DirectoryWriter(const OnCallRequest& call)
      : call_(call), setup_(call.setup), teams_(setup_), named_(setup_.named_people()) {}

  nlohmann::json write() {
    nlohmann::json out{{"teams", teams()},
                       {"schedules", owned(kScheduleKeys)},
                       {"policies", owned(kPolicyKeys)},
                       {"services", owned(kServiceKeys)},
                       {"fallback", text_or_null(setup_.safeguards().fallback)},
                       {"rooms", setup_.names(kRoomKeys)},
                       {"channels", nlohmann::json::array()},
                       {"people", nlohmann::json::array()}};
    for (const Provider* provider : contact_providers()) {
      if (can_send(call_.context, *provider)) out["channels"].push_back(provider->name);
    }
    for (const std::string& user : named_) {
      if (PersonId(user).is_person()) out["people"].push_back(person(user));
    }
    return out;
  }

 private:
  nlohmann::json teams() {
    nlohmann::json list = nlohmann::json::array();
    for (const std::string& name : setup_.names(kTeamKeys)) {
      const Team team = teams_.find(name).value_or(Team());
      named_.insert(team.members.begin(), team.members.end());
      list.push_back({{"name", name},
                      {"title", team.name.empty() ? name : team.name},
                      {"members", team.members},
                      {"managers", team.managers}});
    }
    return list;
  }

  nlohmann::json owned(std::string_view family) {
    nlohmann::json list = nlohmann::json::array();
    for (const std::string& name : setup_.names(family)) {
      nlohmann::json& one =
          list.emplace_back(nlohmann::json{{"name", name},
                                           {"title", display_name(setup_.reader(), family, name)},
                                           {"team", text_or_null(teams_.owner_of(family, name))}});
      if (family == kServiceKeys) one["policy"] = setup_.service(name).value_or(Service()).policy;
      if (family != kScheduleKeys) continue;
      const Duty duty = duty_at(setup_.schedule(name).value_or(Schedule()),
                                setup_.peer().utc_offset, setup_.peer().now);
      one.update({{"person", first_or_null(duty.people)},
                  {"people", duty.people},
                  {"until", text_or_null(duty.until ? timestamp_text(*duty.until) : "")},
                  {"next", first_or_null(duty.next)}});
    }
    return list;
  }

  nlohmann::json person(const std::string& user) {
    const users::Profile& profile = setup_.people().profile(user);
    std::set<std::string_view> channels;
    for (const Contact& contact : setup_.contacts(user)) channels.insert(contact.provider->name);
    nlohmann::json out{{"id", user},
                       {"entry", setup_.people().entry_of(user)},
                       {"name", setup_.label(user)},
                       {"zone", text_or_null(profile.zone)},
                       {"listed", profile.is_listed},
                       {"operator", profile.is_operator},
                       {"deactivated", setup_.is_deactivated(user)},
                       {"channels", channels}};
    if (call_.request.caller.role == Role::kOperator) out["email"] = text_or_null(profile.email);
    return out;
  }

  const OnCallRequest& call_;
  OnCallSetup& setup_;
  Teams teams_;
  std::set<std::string> named_;
};

}  // namespace

RouteResponse get_directory(const OnCallRequest& call) {
  return json_response(DirectoryWriter(call).write());
}

}  // namespace slack::paging
