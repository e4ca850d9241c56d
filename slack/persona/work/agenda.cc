#include "slack/persona/work/agenda.h"

#include <algorithm>

#include "slack/persona/model/user.h"

namespace slack::persona {
namespace {

constexpr std::size_t kConcurrentDownloads = 4;  // Per lane and workspace.

}  // namespace

bool Agenda::owns(const std::string& installation) const {
  return context_.owns(std::string(kUserKeyPrefix) + installation);
}

void Agenda::wake(const Account& account, std::string_view lane) {
  schedule_.wait_in(account, {account.installation, lane}, context_.now().steady);
}

void Agenda::wake_after(const Account& account, std::chrono::microseconds delay) {
  schedule_.wait_until(account, context_.now().steady + delay);
}

bool Agenda::reached(const Account& account, crdt::Instant time) {
  if (time <= context_.now().steady) return true;
  schedule_.wait_until(account, time);
  return false;
}

bool Agenda::may_try(const Account& account, const Attempts& attempts) {
  return !attempts.running && reached(account, attempts.retry_at);
}

bool Agenda::enter(const Account& account, std::string_view lane, crdt::WallTime since) {
  if (opens_at({account.installation, lane}) <= context_.now().steady) return true;
  schedule_.wait_in(account, {account.installation, lane}, crdt::Instant(since.time_since_epoch()));
  return false;
}

void Agenda::occupy(const Account& account, std::string_view lane) {
  gates_[{account.installation, lane}].occupants.insert(account.user);
}

void Agenda::vacate(const Account& account, std::string_view lane) {
  gates_[{account.installation, lane}].occupants.erase(account.user);
}

void Agenda::pause(const Account& account, std::string_view lane, std::chrono::microseconds time) {
  gates_[{account.installation, lane}].paused_until = context_.now().steady + time;
}

std::optional<Account> Agenda::take() {
  auto account = schedule_.next(context_.now().steady,
                                [this](const work::Lane& lane) { return opens_at(lane); });
  if (account) schedule_.cancel(*account);
  return account;
}

std::optional<crdt::Instant> Agenda::deadline() const {
  return schedule_.deadline([this](const work::Lane& lane) { return opens_at(lane); });
}

crdt::Instant Agenda::opens_at(const work::Lane& lane) const {
  crdt::Instant at = context_.now().steady;
  if (!owns(lane.installation)) return at + work::kPollEvery;
  const std::string_view method = lane.method == kSweepLane ? kGetProfile : lane.method;
  const bool calls_slack = !method.starts_with('~');
  if (const auto gate = gates_.find(lane); gate != gates_.end()) {
    if (gate->second.occupants.size() >= (calls_slack ? 1 : kConcurrentDownloads))
      return at + work::kPollEvery;
    at = std::max(at, gate->second.paused_until);
  }
  if (!calls_slack) return at;
  return std::max(at, context_.next_call_at({.installation = lane.installation,
                                             .method = method,
                                             .bot = method == kPostMessage}));
}

}  // namespace slack::persona
