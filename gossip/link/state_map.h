// Holds a component's private state for each link or peer. An absent key has the default state.
#pragma once

#include <map>

#include "gossip/protocol/link_id.h"

namespace gossip {

template <class Key, class State>
class StateMap {
 public:
  // Creates the entry if it is absent.
  State& operator[](const Key& key) { return states_[key]; }

  [[nodiscard]] const State& get(const Key& key) const {
    static const State kDefault{};
    const auto found = states_.find(key);
    return found == states_.end() ? kDefault : found->second;
  }

  void erase(const Key& key) { states_.erase(key); }

  [[nodiscard]] auto begin() const { return states_.begin(); }
  [[nodiscard]] auto end() const { return states_.end(); }

 private:
  std::map<Key, State> states_;
};

template <class State>
using PerLink = StateMap<LinkId, State>;

}  // namespace gossip
