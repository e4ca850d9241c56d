// Keeps the pages of a Journal as rows of a Store, so that the faults which tests and the simulator
// inject into the store affect the journal too.
//
// A key is the byte 0xff, the identity (8 bytes) and the slot (8 bytes), which sorts after all keys
// of a WriteBehind's user. sync() is one commit, so it stores all written pages or none.
#pragma once

#include <utility>
#include <vector>

#include "node/engine/journal_storage.h"

namespace node {

class JournalRows final : public JournalStorage {
 public:
  static constexpr std::size_t kPages = 1'024;

  explicit JournalRows(Store& store, std::size_t pages = kPages) : store_(store), pages_(pages) {}

  [[nodiscard]] boost::system::result<std::uint64_t, CommitError> make() override;
  [[nodiscard]] crdt::Result<void> open(std::uint64_t identity) override;
  void remove() override {}
  void remove_others() override {}
  [[nodiscard]] std::size_t pages() const override { return pages_; }
  [[nodiscard]] crdt::Result<crdt::Bytes> read(std::size_t slot, std::size_t count) override;
  [[nodiscard]] boost::system::result<void, CommitError> write(std::size_t slot,
                                                               crdt::BytesView pages) override;
  [[nodiscard]] boost::system::result<void, CommitError> sync() override;

  [[nodiscard]] crdt::Bytes key_of(std::size_t slot) const;

 private:
  Store& store_;
  std::size_t pages_;
  std::uint64_t identity_ = 0;
  // Pages written since the last sync().
  std::vector<std::pair<std::size_t, crdt::Bytes>> written_;
};

}  // namespace node
