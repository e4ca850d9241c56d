// A store that sometimes reports success for a commit that it drops.
#pragma once

#include <cstdint>
#include <memory>

#include "simulation/disk/forwarding_store.h"
#include "simulation/disk/memory_disk.h"

namespace tests {

class ForgetfulStore final : public simulation::ForwardingStore {
 public:
  explicit ForgetfulStore(simulation::MemoryDisk& disk) : ForwardingStore(disk) {}

  [[nodiscard]] static simulation::WrapStore wrap() {
    return [](simulation::MemoryDisk& disk) { return std::make_unique<ForgetfulStore>(disk); };
  }

  boost::system::result<void, node::CommitError> commit() override {
    if (++commits_ % kForgottenOneIn != 0) return ForwardingStore::commit();
    abort();
    return {};
  }

 private:
  static constexpr std::uint64_t kForgottenOneIn = 100;

  std::uint64_t commits_ = 0;
};

}  // namespace tests
