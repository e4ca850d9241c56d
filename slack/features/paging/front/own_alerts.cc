#include "slack/features/paging/front/own_alerts.h"

#include <algorithm>
#include <tuple>

#include "slack/domain/oncall/teams.h"

namespace slack::paging {
namespace {

bool share_a_name(const std::set<std::string>& some, const std::set<std::string>& others) {
  return std::ranges::find_first_of(some, others) != some.end();
}

// Those that ring come first, then the unanswered, the urgent, the most severe, and the latest.
auto need_of(const AssessedAlert& one) {
  const bool is_urgent = one.alert->routing.value().is_urgent;
  return std::tuple(
      is_urgent && !one.assessment.silence,
      one.assessment.by.empty() && one.assessment.attention != alerts::Attention::kNone, is_urgent,
      ~one.alert->record.details.value().rank, one.alert->record.current().first_report());
}

}  // namespace

std::set<std::string> AlertOwners::operator()(const alerts::Routing& routing) {
  std::set<std::string> teams;
  const auto add = [&](std::string_view family, const std::string& name) {
    const auto [known, added] = owners_.try_emplace(std::string(family) + name);
    if (added) known->second = Teams(setup_).owner_of(family, name);
    if (!known->second.empty()) teams.insert(known->second);
  };
  add(kServiceKeys, routing.service);
  for (const std::string& policy : routing.policies) {
    add(kPolicyKeys, policy);
    add(kScheduleKeys, policy);
  }
  return teams;
}

std::vector<const WatchedAlert*> own_alerts(const OnCallScope& call, const alerts::Moment& moment,
                                            OwnAlerts which) {
  const std::string& user = call.caller.user;
  const bool wants_pages = which == OwnAlerts::kPages;
  const auto ids = user.empty() ? std::set<std::string>() : call.setup.people().ids_of(user);
  const auto teams = wants_pages ? std::set<std::string>() : Teams(call.setup).with_member(user);
  AlertOwners owners_of(call.setup);
  const auto is_of_teams = [&](WatchedAlert& alert) {
    if (teams.empty()) return true;
    const std::set<std::string> owners = owners_of(alert.route(moment.around().config));
    return owners.empty() || share_a_name(owners, teams);
  };
  const auto is_wanted = [&](const AssessedAlert& one) {
    const alerts::Assessment& now = one.assessment;
    const bool waits = now.by.empty() && share_a_name(ids, people_paged(now));
    if (now.state != alerts::AlertState::kFiring || waits != wants_pages) return false;
    return now.attention == alerts::Attention::kUnattended || is_of_teams(*one.alert);
  };
  std::multimap<decltype(need_of({})), const WatchedAlert*, std::greater<>> found;
  for (const Home& home :
       wants_pages ? call.pager.homes_paging(ids) : call.watch.active_incidents()) {
    for (WatchedAlert* alert : call.watch.alerts_in(home).shown) {
      if (!is_of_teams(*alert) && !call.pager.may_have_unattended(home)) continue;
      const AssessedAlert one{alert, alert->assess(moment)};
      if (is_wanted(one)) found.emplace(need_of(one), alert);
    }
  }
  std::vector<const WatchedAlert*> ordered;
  ordered.reserve(found.size());
  for (const auto& [need, alert] : found) ordered.push_back(alert);
  return ordered;
}

}  // namespace slack::paging
