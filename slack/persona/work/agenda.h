// Decides which user the owner of a workspace examines next.
//
// Examining a user starts the steps that are possible and registers what the others wait for: a
// time, or a lane. A lane is a Web API method or one of the constants below.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string_view>

#include "slack/feature/account.h"
#include "slack/feature/context.h"
#include "slack/work/backoff.h"
#include "slack/work/schedule.h"

namespace slack::persona {

// Lanes are served in alphabetical order, so these follow the methods.
inline constexpr std::string_view kStatusLane = "~1 status";  // Users with a queued request.
inline constexpr std::string_view kDownloadLane = "~2 download";
inline constexpr std::string_view kImportLane = "~3 import";
inline constexpr std::string_view kOwnerLane = "~4 owner";  // Open whenever this peer is the owner.
inline constexpr std::string_view kSweepLane = "~5 sweep";

// The state of an operation that is repeated after a failure.
struct Attempts {
  bool running = false;
  int failures = 0;
  crdt::Instant retry_at = crdt::Instant::min();
  std::string error{};  // Of the last failure.

  // Returns the number of consecutive failures.
  int fail(crdt::Instant now) {
    running = false;
    retry_at = now + work::backoff(++failures, std::chrono::minutes(1));
    return failures;
  }
};

class Agenda {
 public:
  explicit Agenda(FeatureContext& context) : context_(context) {}

  [[nodiscard]] bool owns(const std::string& installation) const;

  // Has the user examined as soon as this peer is the owner.
  void wake(const Account& account, std::string_view lane = kOwnerLane);
  // Each returns true if the condition holds, and otherwise has the user examined when it does.
  [[nodiscard]] bool reached(const Account& account, crdt::Instant time);
  [[nodiscard]] bool may_try(const Account& account, const Attempts& attempts);
  // Users leave a lane in the order of `since`.
  [[nodiscard]] bool enter(const Account& account, std::string_view lane, crdt::WallTime since);
  void wake_after(const Account& account, std::chrono::microseconds delay);

  // A lane is closed while it is paused, or while as many users as it admits occupy it.
  void occupy(const Account& account, std::string_view lane);
  void vacate(const Account& account, std::string_view lane);
  void pause(const Account& account, std::string_view lane, std::chrono::microseconds time);

  // Returns a user to examine now, and forgets what that user was waiting for.
  [[nodiscard]] std::optional<Account> take();
  [[nodiscard]] std::optional<crdt::Instant> deadline() const;

 private:
  struct Gate {
    std::set<std::string> occupants;
    crdt::Instant paused_until = crdt::Instant::min();
  };

  [[nodiscard]] crdt::Instant opens_at(const work::Lane& lane) const;

  FeatureContext& context_;
  work::Schedule<Account> schedule_;
  std::map<work::Lane, Gate> gates_;
};

}  // namespace slack::persona
