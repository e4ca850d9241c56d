#include "slack/workspace/persona/work/agenda.h"

#include <algorithm>

#include "slack/runtime/feature/documents.h"
#include "slack/workspace/persona/model/user.h"

namespace slack::persona {
namespace {

constexpr int kUsersPerSlice = 32;
constexpr std::size_t kConcurrentDownloads = 4;  // Per lane and workspace.

}  // namespace

Agenda::Agenda(FeatureContext& context)
    : work::Queue<Account>(
          context, {.items_per_pass = kUsersPerSlice,
                    .owner_prefix = documents::kPersonas.prefix,
                    .gate = [this](const work::Lane& lane) { return gate_opens_at(lane); }}),
      context_(context) {}

void Agenda::wake(const Account& account, std::string_view lane) {
  wait_in(account, {account.installation, lane}, context_.now().steady);
}

void Agenda::wake_after(const Account& account, std::chrono::microseconds delay) {
  wait_until(account, context_.now().steady + delay);
}

bool Agenda::enter(const Account& account, std::string_view lane, crdt::WallTime since) {
  return work::Queue<Account>::enter(account, {account.installation, lane},
                                     crdt::Instant(since.time_since_epoch()));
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

crdt::Instant Agenda::gate_opens_at(const work::Lane& lane) const {
  crdt::Instant at = context_.now().steady;
  const std::string_view method = lane.method == kSweepLane ? kGetProfile : lane.method;
  const bool calls_slack = !method.starts_with('~');
  if (const auto gate = gates_.find(lane); gate != gates_.end()) {
    if (gate->second.occupants.size() >= (calls_slack ? 1 : kConcurrentDownloads))
      return at + work::kPollEvery;
    at = std::max(at, gate->second.paused_until);
  }
  if (!calls_slack) return at;
  return std::max(at, context_.slack().next_call_at({.installation = lane.installation,
                                                     .method = method,
                                                     .bot = method == kPostMessage}));
}

}  // namespace slack::persona
