// Deletes what is no longer needed: unused pictures, and the data of users who disconnected.
#pragma once

#include <map>
#include <string>

#include "slack/workspace/persona/work/applier.h"

namespace slack::persona {

class Cleaner {
 public:
  Cleaner(Workbench& bench, Applier& applier) : bench_(bench), applier_(applier) {}

  // `told` is whether the user has received all messages.
  void advance(const PersonaTurn& turn, bool told);

 private:
  struct Departure {
    std::uint64_t row = 0;  // A peer that holds this log row applies no more pairs.
    crdt::Instant limit;
  };

  void release_pictures(const PersonaTurn& turn);
  // Returns whether a disconnecting user's token and saved profile have served their purpose.
  [[nodiscard]] bool restored(const PersonaTurn& turn, bool told);

  Workbench& bench_;
  Applier& applier_;
  std::map<Account, std::map<std::string, crdt::Instant>> release_at_;  // By claim id.
  std::map<Account, Departure> departures_;
};

}  // namespace slack::persona
