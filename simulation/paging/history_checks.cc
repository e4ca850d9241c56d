#include "simulation/paging/history_checks.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"

namespace simulation {

std::optional<Failure> check_alert_history(const PagingLedger& ledger,
                                           const std::vector<NodeIndex>& healed,
                                           const std::string& alert, const nlohmann::json& events,
                                           Coverage& coverage) {
  using Route = std::pair<std::string, std::string>;  // A page and a person.
  std::multiset<Route> named;
  std::set<std::string> own_pages;
  for (const nlohmann::json& event : events) {
    const std::string page = slack::string_at(event, "page");
    // The ledger has no direct messages.
    if (event.at("type") == "history.sent" && event.at("value") == "webhook")
      named.emplace(page, event.at("subject"));
    if (event.at("type") == "history.page_started" && event.at("count") == 1)
      own_pages.insert(page);
  }
  const PagingMoment& last = ledger.moments.back();
  std::multiset<Route> delivered;
  std::multiset<Route> owed;
  for (const PageMessage& message : ledger.messages) {
    const bool may_lack = !std::ranges::contains(healed, message.sender) ||
                          message.is_answer_lost || message.at + 10s > last.at ||
                          !last.peers.at(message.sender).works(message.at) ||
                          ledger.moment_at(message.at).peers.at(message.sender).misreads;
    for (const std::string& page : message.delivered ? message.pages : std::set<std::string>()) {
      delivered.emplace(page, message.person);
      if (own_pages.contains(page) && coverage.runs_unless(may_lack, Check::kHistoryNamesMessages))
        owed.emplace(page, message.person);
    }
  }
  for (const auto& [some, all] : {std::pair(&named, &delivered), std::pair(&owed, &named)}) {
    for (const Route& route : *some) {
      if (some->count(route) <= all->count(route)) continue;
      return Failure{
          Check::kHistoryNamesMessages,
          crdt::concat("the history of ", alert, " has ", std::to_string(named.count(route)),
                       " of ", std::to_string(delivered.count(route)), " messages of the page ",
                       route.first, " to ", route.second),
          last.at};
    }
  }
  return std::nullopt;
}

}  // namespace simulation
