// The writes of commands that changed nothing on their own peer, and were applied once it had
// learned of an earlier change. They have events, but no request record.
#pragma once

#include <map>
#include <set>
#include <string>

#include "simulation/check/command_log.h"
#include "simulation/check/history.h"
#include "simulation/cluster/store_view.h"

namespace simulation {

class LateWrites {
 public:
  LateWrites(const CommandLog& log, const StoreView& converged, const History::Details& details);

  // Whether the leaf's author has sent a command that asks for this value.
  [[nodiscard]] bool explains(const std::string& key, const crdt::Leaf& leaf) const;
  // Whether the value's own author has asked for another in a later second.
  [[nodiscard]] bool may_replace(const std::string& key, const crdt::Dot& dot) const {
    return replaced_.contains({key, dot});
  }

 private:
  void add_replaced(const std::string& key, const crdt::Leaf& late,
                    const History::Details& details);

  const CommandLog& log_;
  std::map<std::uint64_t, std::size_t> commands_;  // By the low half of their request id.
  std::set<std::pair<std::string, crdt::Dot>> replaced_;
};

}  // namespace simulation
