// Everything that the checks of paging see: the requests of senders, people and operators with
// their answers, the messages that the provider received, and the faults.
//
// A request without an answer *may* have taken effect, anywhere, from the time that it was sent. An
// accepted request has *surely* taken effect on the peers that have its changes. The checks demand
// a message only for what is sure, and forbid one only for what is sure.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "simulation/core/node_clock.h"
#include "simulation/paging/arrivals.h"
#include "simulation/plan/plan.h"

namespace simulation {

inline constexpr Duration kMomentEvery = 250ms;

// One try of a step at one peer.
struct PagingAttempt {
  PagingStep step;
  NodeIndex peer = 0;
  Time sent{};              // Time::max() if the peer refused it, so that it had no effect.
  Time done = Time::max();  // It cannot take effect later.
  bool accepted = false;
  ClockRange clock{};  // From `sent` to `done`.
  Holdings before{};   // What the peer had at `sent`.
  StoreMark after{};   // What the peer had at `done`.
  // For an answer or a command: the index of the message. For kClose: that of the attempt that
  // named the incident.
  std::size_t target = 0;
  std::string title{};  // For a command: that of its alert.

  // Whether the peer knew of `other` when it got this request.
  [[nodiscard]] bool follows(const PagingAttempt& other) const {
    return other.done <= sent && before.has(other.after);
  }
};

// A request to the provider.
struct PageMessage {
  Time at{};
  NodeIndex sender = 0;
  bool delivered = false;
  std::string id{};
  std::string person{};
  std::string label{};                                    // Of the contact.
  std::map<std::string, std::set<std::string>> alerts{};  // Their ids, by title.
  std::set<std::string> pages{};
  std::set<std::string> homes{};  // The incidents or services of the pages.
  std::string link{};
  bool urgent = true;
  bool is_answer_lost = false;  // Its sender cannot know that it was delivered.
  bool says_cut_off = false;
};

// What the provider does with the requests of a peer.
enum class ProviderState { kWorks, kRefuses, kHangs, kLosesAnswers };

struct PeerMoment {
  bool running = false;
  bool idle = false;  // All that it has decided so far has left it.
  // Since then it has been a member that runs and can write. In the future if it is none.
  Time works_since = Time::max();
  ProviderState provider = ProviderState::kWorks;
  Holdings holdings{};
  bool misreads = false;     // Some reads of its store fail.
  std::vector<bool> side{};  // By peer: whether any path of the network joins it to this one.
  // The latest period in which it reached at most half of the members, counting itself.
  Time cut_off_from = Time::min();
  Time cut_off_until = Time::min();
  Time alone_since = Time::max();  // It has had other members, and no path to any of them.

  [[nodiscard]] bool works(Time now) const { return works_since <= now; }
};

// The cluster at one time.
struct PagingMoment {
  Time at{};
  ClockRange clock{};
  Duration drift{};     // By how much drift alone can make two peers disagree about a due time.
  Time clock_set_at{};  // When a clock last jumped.
  Duration longest_pause{};  // So far. A paused peer reads its requests that much later.
  // A peer corrects its clock by the others' as it last heard them. After a jump, that estimate can
  // be wrong until the cluster has been without faults for a while.
  bool may_misjudge_time = false;
  Time troubled_at{};          // When a peer, a link or the provider last had a fault.
  bool has_dead_peer = false;  // A member has stopped for good.
  std::vector<PeerMoment> peers{};

  [[nodiscard]] bool has(NodeIndex peer, const PagingAttempt& attempt) const {
    return attempt.done <= at && peers[peer].holdings.has(attempt.after);
  }
  [[nodiscard]] bool is_sure(NodeIndex peer, const PagingAttempt& attempt) const {
    return attempt.accepted && has(peer, attempt);
  }
};

using PagingAttempts = std::vector<const PagingAttempt*>;

// All lists are in the order of time.
struct PagingLedger {
  std::vector<PagingAttempt> attempts;
  std::vector<PageMessage> messages;
  std::vector<PagingMoment> moments;         // One for each kMomentEvery, from time 0.
  std::vector<PageMessage> self_messages{};  // About Muster itself. `messages` has the others.

  // Returns the index of the last moment up to `time`.
  [[nodiscard]] std::size_t moment_index(Time time) const;
  [[nodiscard]] const PagingMoment& moment_at(Time time) const {
    return moments[moment_index(time)];
  }
  // Returns what the sender had just after the message, which includes its pages.
  [[nodiscard]] const Holdings& holdings_of(const PageMessage& message) const {
    return moment_at(message.at + kMomentEvery).peers.at(message.sender).holdings;
  }
  // An empty `name` selects all names.
  [[nodiscard]] PagingAttempts attempts_of(PagingAction action, const std::string& name = {}) const;
  // Returns the same story with one peer that has the right time, never fails, and has each
  // accepted request at once.
  [[nodiscard]] PagingLedger without_faults() const;
};

}  // namespace simulation
