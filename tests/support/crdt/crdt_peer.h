// One replica of one document, with shorthand operations for scenario tests.
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <utility>

#include "crdt/document/document.h"
#include "crdt/document/edit.h"
#include "tests/support/crdt/crdt_subjects.h"

namespace tests {

struct CrdtPeer {
  explicit CrdtPeer(int author) : id(replica_id(author)) {}

  // Calls `operate(edit)`, applies the resulting delta locally and returns it.
  template <class Operate>
  crdt::Delta edit(Operate operate, std::uint64_t request = 1) {
    crdt::Edit edit(document, id, {request_id(request), "U1"},
                    crdt::LwwTimestamp{request_time(request)}, previous);
    operate(edit);
    const crdt::Delta delta = edit.finish();
    EXPECT_EQ(document.apply(delta), crdt::Applied::kApplied);
    previous = document.version();
    return delta;
  }

  crdt::Delta write(const std::string& path, const std::string& value, std::uint64_t request = 1) {
    return edit([&](crdt::Edit& edit) { edit.write(path, value); }, request);
  }

  crdt::Delta remove(const std::string& path) {
    return edit([&](crdt::Edit& edit) { edit.remove(path); });
  }

  crdt::Applied take(const crdt::Delta& delta) { return document.apply(delta); }

  // Merges the fragment of `other` that this replica lacks.
  void learn_from(const CrdtPeer& other) {
    EXPECT_TRUE(document.merge(other.document.fragment(document.version())).has_value());
  }

  // Returns the values of the live leaves at `path`, ordered by dot.
  [[nodiscard]] std::vector<std::string> values(const std::string& path) const {
    std::vector<std::string> values;
    for (const crdt::Leaf& leaf : document.at(path)) values.push_back(leaf.value);
    return values;
  }

  crdt::Document document;
  crdt::ReplicaId id;
  crdt::VersionVector previous;
};

}  // namespace tests
