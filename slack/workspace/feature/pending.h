// Holds the result of background work for a request that has been deferred until it arrives.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <utility>

#include "crdt/base/instant.h"
#include "crdt/base/request_id.h"

namespace slack {

template <class T>
class Pending {
 public:
  // The replica defers a request for a second at most.
  static constexpr std::chrono::milliseconds kWaitMax{950};
  static constexpr std::chrono::seconds kKeepFor{3};

  struct Slot {
    crdt::Instant began;
    std::optional<T> result{};

    [[nodiscard]] bool waiting(crdt::Instant now) const {
      return !result && now < began + kWaitMax;
    }
  };
  using Deliver = std::function<void(T)>;

  // Calls `start` the first time that it sees the request. The slot is valid until the next call.
  const Slot& get(const crdt::RequestId& request, crdt::Instant now,
                  const std::function<void(Deliver)>& start) {
    if (const auto found = slots_.find(request); found != slots_.end()) return *found->second;
    std::erase_if(slots_, [&](const auto& slot) { return slot.second->began + kKeepFor < now; });
    const auto slot = slots_[request] = std::make_shared<Slot>(Slot{now});
    start([slot](T result) { slot->result.emplace(std::move(result)); });
    return *slot;
  }

 private:
  std::map<crdt::RequestId, std::shared_ptr<Slot>> slots_;
};

}  // namespace slack
