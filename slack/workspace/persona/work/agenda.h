// Decides which user the owner of a workspace examines next.
//
// Examining a user starts the steps that are possible and registers what the others wait for: a
// time, or a lane. A lane is a Web API method or one of the constants below.
#pragma once

#include <map>
#include <set>
#include <string_view>

#include "slack/runtime/work/queue.h"
#include "slack/workspace/feature/account.h"
#include "slack/workspace/feature/slack_services.h"

namespace slack::persona {

// Lanes are served in alphabetical order, so these follow the methods.
inline constexpr std::string_view kStatusLane = "~1 status";  // Users with a queued request.
inline constexpr std::string_view kDownloadLane = "~2 download";
inline constexpr std::string_view kImportLane = "~3 import";
inline constexpr std::string_view kOwnerLane = "~4 owner";  // Open whenever this peer is the owner.
inline constexpr std::string_view kSweepLane = "~5 sweep";

using work::Attempts;

class Agenda : public work::Queue<Account> {
 public:
  explicit Agenda(FeatureContext& context);
  Agenda(const Agenda&) = delete;
  Agenda& operator=(const Agenda&) = delete;

  // Has the user examined as soon as this peer is the owner.
  void wake(const Account& account, std::string_view lane = kOwnerLane);
  void wake_after(const Account& account, std::chrono::microseconds delay);
  // See Queue::enter(). Users leave a lane in the order of `since`.
  [[nodiscard]] bool enter(const Account& account, std::string_view lane, crdt::WallTime since);

  // A lane is closed while it is paused, or while as many users as it admits occupy it.
  void occupy(const Account& account, std::string_view lane);
  void vacate(const Account& account, std::string_view lane);
  void pause(const Account& account, std::string_view lane, std::chrono::microseconds time);

 private:
  struct Gate {
    std::set<std::string> occupants;
    crdt::Instant paused_until = crdt::Instant::min();
  };

  [[nodiscard]] crdt::Instant gate_opens_at(const work::Lane& lane) const;

  FeatureContext& context_;
  std::map<work::Lane, Gate> gates_;
};

}  // namespace slack::persona
