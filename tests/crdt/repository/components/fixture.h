// An open transaction and small builders for testing one repository component at a time.
#pragma once

#include <gtest/gtest.h>

#include <string>

#include "crdt/document/document.h"
#include "crdt/document/edit.h"
#include "crdt/repository/transaction.h"
#include "node/engine/memory_store.h"

namespace tests {

inline constexpr crdt::ReplicaId kOwnEpoch{1};
inline constexpr crdt::ReplicaId kOtherEpoch{2};

inline crdt::Delta delta_writing(const crdt::Document& document, const std::string& path,
                                 const std::string& value, crdt::ReplicaId epoch = kOwnEpoch) {
  crdt::Edit edit(document, epoch, {{0, 1}, "U1"}, {1}, {});
  edit.write(path, value);
  return edit.finish();
}

// Returns a document with the leaves t/0/text to t/<leaves - 1>/text, each in its own group.
inline crdt::Document document_with(int leaves, crdt::ReplicaId epoch = kOwnEpoch) {
  crdt::Document document;
  for (int i = 0; i < leaves; ++i) {
    document.apply(delta_writing(document, "t/" + std::to_string(i) + "/text", "v", epoch));
  }
  return document;
}

class ComponentTest : public testing::Test {
 protected:
  void corrupt(crdt::BytesView row) {
    crdt::Bytes value(txn.get(row).value_or(""));
    ASSERT_FALSE(value.empty());
    value.front() = static_cast<char>(value.front() ^ 1);
    txn.put(row, value);
  }

  node::MemoryStore store;
  crdt::Transaction& txn = store.begin();
};

}  // namespace tests
