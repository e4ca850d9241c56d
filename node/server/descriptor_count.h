// Counts this process's open file descriptors cheaply enough to do so for every admin request.
//
// Listing them takes about a microsecond each. When thousands of watchers connect at once, a
// listing for each would stall the event loop for seconds.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>

#include "crdt/base/instant.h"
#include "node/os/system_facts.h"

namespace node {

class DescriptorCount {
 public:
  static constexpr std::uint64_t kAlwaysListedMax = 128;  // About the cost of a request.
  static constexpr std::chrono::milliseconds kListEvery{250};

  // `connections` is the number of descriptors that the caller tracks itself. Between listings,
  // only that part of the result changes.
  [[nodiscard]] std::uint64_t read(crdt::Instant now, std::uint64_t connections) {
    if (others_ + connections <= kAlwaysListedMax || now >= list_at_) {
      others_ = std::max(open_descriptors(), connections) - connections;
      list_at_ = now + kListEvery;
    }
    return others_ + connections;
  }

 private:
  std::uint64_t others_ = 0;
  crdt::Instant list_at_ = crdt::Instant::min();
};

}  // namespace node
