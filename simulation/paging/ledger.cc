#include "simulation/paging/ledger.h"

#include <algorithm>

namespace simulation {

std::size_t PagingLedger::moment_index(Time time) const {
  return std::min(static_cast<std::size_t>(std::max(time, Time{}) / kMomentEvery),
                  moments.size() - 1);
}

PagingAttempts PagingLedger::attempts_of(PagingAction action, const std::string& name) const {
  PagingAttempts found;
  for (const PagingAttempt& attempt : attempts) {
    if (attempt.sent == Time::max() || attempt.step.action != action) continue;
    if (name.empty() || attempt.step.name == name) found.push_back(&attempt);
  }
  return found;
}

PagingLedger PagingLedger::without_faults() const {
  const Holdings everything{{0}};
  PagingLedger ideal = *this;
  for (PagingAttempt& attempt : ideal.attempts) {
    if (!attempt.accepted) {
      attempt.sent = Time::max();
      continue;
    }
    attempt.clock = {kRunBegins + attempt.sent, kRunBegins + attempt.done};
    attempt.before = everything;
    attempt.after = {0, 0};
  }
  for (PageMessage& message : ideal.messages) message.sender = 0;
  for (PagingMoment& moment : ideal.moments) {
    moment = {.at = moment.at,
              .clock = {kRunBegins + moment.at, kRunBegins + moment.at},
              .peers = {{.running = true, .works_since = Time{}, .holdings = everything}}};
  }
  return ideal;
}

}  // namespace simulation
