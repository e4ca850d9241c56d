#include "slack/workspace/outbound/rate_budget.h"

#include <algorithm>

#include "crdt/base/check.h"
#include "crdt/base/injected_bugs.h"
#include "slack/workspace/outbound/web_api.h"

namespace slack {
namespace {

using crdt::Instant;

// Calls a minute: nine tenths of what Slack grants at the least. The rest is for the bursts of
// whoever takes over, time and again where links flap.
int per_minute(std::string_view method) {
  if (method == kAddPin || method == kRemovePin || method == kListEmoji) return 18;
  if (method == kCreateChannel || method == kSetTopic || method == kRemoveReaction) return 18;
  if (method.starts_with("usergroups.")) return 18;
  if (posts_to_url(method)) return 6'000;  // Slack limits each URL, not the workspace.
  if (method.starts_with("files.")) return 90;
  if (method == kPostMessage || method == kPostEphemeral) return 90;
  if (method == kSetPhoto || method == kDeletePhoto || method == kListUsers) return 18;
  if (method == kGetProfile || method == kUserInfo || method.starts_with("views.")) return 90;
  if (method == kOAuthAccess || method == kTestAuth || method == kChannelMembers) return 90;
  return 45;
}

constexpr std::string_view kDefaultInstallation = "default";
constexpr std::string_view kAnyInstallation = "*";

// Callers name the configured token's workspace "" or "default" until they know it.
std::string name_of(std::string_view installation, std::string_view method) {
  return std::string(installation.empty() ? kDefaultInstallation : installation)
      .append(" ")
      .append(method);
}

Instant at(const std::map<std::string, Instant, std::less<>>& times, const std::string& name) {
  const auto found = times.find(name);
  return found == times.end() ? Instant::min() : found->second;
}

// Whether the names of the clocks have at most one installation besides the default one.
bool has_one_workspace(const std::map<std::string, Instant, std::less<>>& clocks) {
  std::string_view only;
  for (const auto& [name, clock] : clocks) {
    const std::string_view installation = std::string_view(name).substr(0, name.find(' '));
    if (installation == kDefaultInstallation) continue;
    if (!only.empty() && installation != only) return false;
    only = installation;
  }
  return true;
}

}  // namespace

void RateBudget::share(std::size_t seen, std::size_t peers) {
  CHECK(seen >= 1 && seen <= peers);
  seen_ = seen;
  peers_ = peers;
}

std::chrono::microseconds RateBudget::interval(std::string_view method) const {
  const auto whole = std::chrono::microseconds(std::chrono::minutes(1)) / per_minute(method);
  return whole * static_cast<std::int64_t>(peers_) / static_cast<std::int64_t>(seen_);
}

std::int64_t RateBudget::burst_of(std::string_view method) const {
  // Nobody waits for a pin. A peer that takes over would see each call of a burst refused.
  if (method == kAddPin) return 1;
  // An incident is hidden from responders until Slack has said that its channel is public.
  if (method != kChannelInfo) return kBurst;
  return static_cast<std::int64_t>(std::max<std::size_t>(kLookupBurst * seen_ / peers_, 1));
}

Instant RateBudget::held_until(Instant now, const std::string& installation,
                               std::string_view method) const {
  return std::max({now, at(held_, name_of(installation, "")),
                   at(held_, name_of(installation, method)),
                   at(held_, name_of(kAnyInstallation, method))});
}

Instant RateBudget::next(Instant now, const std::string& installation, std::string_view method,
                         const std::string& channel) const {
  Instant free = held_until(now, installation, method);
  if (!channel.empty()) free = std::max(free, at(held_, installation + '/' + channel));
  const auto spent = spent_.find(name_of(installation, method));
  if (spent == spent_.end()) return free;
  return std::max(free, spent->second - interval(method) * (burst_of(method) - 1));
}

void RateBudget::spend(Instant now, const std::string& installation, std::string_view method,
                       const std::string& channel) {
  forget(now);
  Instant& clock = spent_.try_emplace(name_of(installation, method), now).first->second;
  if (!crdt::injected(crdt::Bug::kBudgetPilesUp)) clock = std::max(clock, now);
  clock = std::max(clock, forfeited_at_ + interval(method) * (burst_of(method) - 1));
  clock += interval(method);
  if (!channel.empty()) held_[installation + '/' + channel] = now + kChannelPause;
  if (method == kChannelInfo) hold(installation, method, now + kLookupPause);
}

void RateBudget::refused(const std::string& installation, std::string_view method, Instant until) {
  hold(installation, method, until);
  Instant& clock = spent_.try_emplace(name_of(installation, method), until).first->second;
  clock = std::max(clock, until + interval(method) * (burst_of(method) - 1));
  // A single workspace is called both by its id and as the default one.
  if (!has_one_workspace(spent_)) return;
  const bool is_default = installation.empty() || installation == kDefaultInstallation;
  hold(std::string(is_default ? kAnyInstallation : kDefaultInstallation), method, until);
}

void RateBudget::hold(const std::string& installation, std::string_view method, Instant until) {
  Instant& held = held_.try_emplace(name_of(installation, method), until).first->second;
  held = std::max(held, until);
}

void RateBudget::forget(Instant now) {
  if (held_.size() + spent_.size() < kHeldMax) return;
  const auto is_over = [now](const auto& entry) { return entry.second <= now; };
  std::erase_if(held_, is_over);
  std::erase_if(spent_, is_over);
}

}  // namespace slack
