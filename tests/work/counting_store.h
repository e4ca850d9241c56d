// Counts the work that a peer does within its transactions, which is all of it.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "simulation/disk/forwarding_store.h"

namespace tests::work {

enum Count { kDocuments, kRowsRead, kRowsWritten, kAllocations, kLargestBatch };
inline constexpr std::array<std::string_view, 5> kCountNames{
    "documents", "rows read", "rows written", "allocations", "largest batch"};

// kDocuments are those that are decoded whole from their rows. kLargestBatch is the allocations of
// one transaction, during which every page waits.
using Counts = std::array<std::int64_t, kCountNames.size()>;

class CountingStore final : public simulation::ForwardingStore, private crdt::Transaction {
 public:
  using ForwardingStore::ForwardingStore;

  crdt::Transaction& begin() override;
  [[nodiscard]] boost::system::result<void, node::CommitError> commit() override;
  void abort() override;

  Counts counts{};

 private:
  using Visitor = std::function<bool(crdt::BytesView key, crdt::BytesView value)>;

  std::optional<crdt::BytesView> get(crdt::BytesView key) override;
  void put(crdt::BytesView key, crdt::BytesView value) override;
  void erase(crdt::BytesView key) override;
  void scan(crdt::BytesView from, crdt::BytesView to, const Visitor& visit) override;
  std::optional<crdt::Bytes> last_key(crdt::BytesView from, crdt::BytesView to) override;
  void end_batch();

  crdt::Transaction* transaction_ = nullptr;
  std::int64_t allocations_before_ = 0;
};

}  // namespace tests::work
