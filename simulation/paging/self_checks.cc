#include "simulation/paging/self_checks.h"

#include <algorithm>

#include "simulation/plan/on_call.h"

namespace simulation {
namespace {

constexpr std::chrono::minutes kSelfAlertEndsWithin{2};

bool names_lone_peer(const std::string& title) { return title.ends_with(" reaches no other peer"); }

bool names_missing_peers(const std::string& title) {
  return names_lone_peer(title) || title.starts_with("Muster cannot reach");
}

bool has_settled(const PagingMoment& moment) {
  return !moment.has_dead_peer && moment.troubled_at + kSelfAlertEndsWithin < moment.at;
}

// Returns "" if the message may name this alert.
std::string objection_to_self_page(const PagingLedger& ledger, const PageMessage& message,
                                   const std::string& title) {
  if (role_of(message.person) != PagedRole::kFallback) return "that is not the fallback";
  const bool is_lost = title.starts_with("Pages could not");
  if (message.urgent && !is_lost && !names_lone_peer(title) && !title.starts_with("Nobody can"))
    return "that is not urgent";
  if (names_missing_peers(title) && has_settled(ledger.moment_at(message.at)))
    return "all peers are linked";
  const auto has_failed = [&](const PageMessage& other) {
    return other.at < message.at && (!other.delivered || other.is_answer_lost);
  };
  if ((is_lost || title.starts_with("Muster cannot send")) &&
      std::ranges::none_of(ledger.messages, has_failed))
    return "no page has failed";
  return "";
}

}  // namespace

std::optional<Failure> check_self_messages(const PagingLedger& ledger) {
  for (const PageMessage& message : ledger.self_messages) {
    for (const auto& [title, ids] : message.alerts) {
      const std::string objection = objection_to_self_page(ledger, message, title);
      if (objection.empty()) continue;
      return Failure{
          Check::kOnlyRightPersonIsPaged,
          crdt::concat(message.person, " is paged for [", title, "], although ", objection),
          message.at};
    }
  }
  return std::nullopt;
}

std::optional<Failure> check_listed_self_alerts(const PagingLedger& ledger,
                                                const ListedAttentions& listed) {
  const PagingMoment& moment = ledger.moments.back();
  for (const auto& [title, attention] : listed) {
    if (names_missing_peers(title) && has_settled(moment))
      return Failure{Check::kResolvedKeyDoesNotFire, title, moment.at};
  }
  return std::nullopt;
}

}  // namespace simulation
