#include "slack/features/paging/front/own_alerts.h"

#include <algorithm>
#include <iterator>
#include <map>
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

std::vector<const WatchedAlert*> own_alerts(const OnCallScope& call, const alerts::Moment& moment,
                                            OwnAlerts which) {
  const std::string& user = call.caller.user;
  const bool wants_pages = which == OwnAlerts::kPages;
  const auto ids = user.empty() ? std::set<std::string>() : call.setup.people().ids_of(user);
  const auto teams = wants_pages ? std::set<std::string>() : Teams(call.setup).with_member(user);
  const auto is_of_teams = [&](WatchedAlert& alert) {
    if (teams.empty()) return true;
    const std::set<std::string> owners = owners_of(alert.route(moment.around().config), call.setup);
    return owners.empty() || share_a_name(owners, teams);
  };
  const auto is_wanted = [&](const AssessedAlert& one) {
    const alerts::Assessment& now = one.assessment;
    const bool waits = now.by.empty() && share_a_name(ids, people_paged(now));
    if (now.state != alerts::AlertState::kFiring || waits != wants_pages) return false;
    return now.attention == alerts::Attention::kUnattended || is_of_teams(*one.alert);
  };
  std::multimap<decltype(need_of({})), const WatchedAlert*, std::greater<>> found;
  const auto may_have_any = [&](const Home& home) {
    if (teams.empty() || call.pager.may_have_unattended(home)) return true;
    const std::set<std::string>& owners = call.watch.owners_in(home, call.setup);
    return owners.contains("") || share_a_name(owners, teams);
  };
  std::vector<Home> homes;
  if (wants_pages) {
    homes = call.pager.homes_paging(ids);
  } else {
    std::ranges::copy_if(call.watch.active_incidents(), std::back_inserter(homes), may_have_any);
  }
  for (const Home& home : homes) {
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
