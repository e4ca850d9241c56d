// Decides when a method of Slack's Web API may be called next.
//
// Slack limits each method per workspace, and messages to one per second and channel. One peer
// makes a workspace's calls (gossip/swim/owner_selection.h), or one on each side of a partition. A
// side that reaches k of n peers uses k/n of the budget, so that the sides together stay within it.
//
// Each (installation, method) has a virtual clock, as in the GCRA leaky bucket. It allows a burst
// of calls, normally kBurst, and then one per interval. Entries whose budget has recovered are
// dropped, and at most kHeldMax others are kept.
//
// Sources: docs.slack.dev/apis/web-api/rate-limits, and the tiers of the methods in
// slack/workspace/outbound/web_api.h.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "crdt/base/instant.h"

namespace slack {

class RateBudget {
 public:
  static constexpr int kBurst = 5;
  static constexpr std::size_t kLookupBurst = 44;  // Just below a minute of conversations.info.
  // Spreads that burst out. A peer that has restarted does not know that the burst is used up, and
  // must get Slack's first refusal before it has sent the rest.
  static constexpr std::chrono::milliseconds kLookupPause{50};
  static constexpr std::chrono::seconds kChannelPause{1};
  static constexpr std::size_t kHeldMax = 4'096;

  // REQUIRES 1 <= seen <= peers.
  void share(std::size_t seen, std::size_t peers);

  // Assumes that another caller has just used the burst of every method. One call remains.
  void forfeit_bursts(crdt::Instant now) { forfeited_at_ = now; }

  // The moment from which the call may be made; `now` where that has come. An empty `channel`: it
  // is no message to all of one.
  [[nodiscard]] crdt::Instant next(crdt::Instant now, const std::string& installation,
                                   std::string_view method, const std::string& channel) const;
  // Like next(), but waits only for what hold() was given.
  [[nodiscard]] crdt::Instant held_until(crdt::Instant now, const std::string& installation,
                                         std::string_view method) const;
  void spend(crdt::Instant now, const std::string& installation, std::string_view method,
             const std::string& channel);

  // Slack has answered 429. Someone has used the burst, so calls resume at the steady rate.
  void refused(const std::string& installation, std::string_view method, crdt::Instant until);
  // Allows no call of the method before `until`. An empty `method` stands for all methods.
  void hold(const std::string& installation, std::string_view method, crdt::Instant until);

 private:
  // "T1 chat.update", "T1 " for all methods, "T1/C1" for a channel: from when on it is free.
  using Times = std::map<std::string, crdt::Instant, std::less<>>;

  [[nodiscard]] std::chrono::microseconds interval(std::string_view method) const;
  [[nodiscard]] std::int64_t burst_of(std::string_view method) const;
  void forget(crdt::Instant now);

  Times held_;   // Until then not at all.
  Times spent_;  // The virtual clocks: a burst of intervals ahead of now at most.
  crdt::Instant forfeited_at_ = crdt::Instant::min();
  std::size_t seen_ = 1;
  std::size_t peers_ = 1;
};

}  // namespace slack
