// A repository for tests, on a store in memory.
#pragma once

#include <gtest/gtest.h>

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "crdt/document/edit.h"
#include "crdt/repository/repository.h"
#include "node/engine/memory_store.h"

namespace tests {

// A Repository and its store. All calls share one transaction until reopen().
struct OpenRepository {
  explicit OpenRepository(crdt::ReplicaId self = {1}) { open(self); }

  void open(crdt::ReplicaId self) {
    epoch = self;
    repository = std::make_unique<crdt::Repository>(
        [this](const crdt::Record& record) { inserted.push_back(record.key); });
    repository->use(store.begin());
    ASSERT_TRUE(repository->open());
    repository->begin_epoch(self);
  }
  void reopen(crdt::ReplicaId self) {
    ASSERT_TRUE(store.commit());
    open(self);
  }

  const crdt::Document& at(const std::string& key) { return **repository->document(key); }

  crdt::DocumentDelta edit(const std::string& key, const std::string& path,
                           const std::string& value) {
    crdt::Edit edit(at(key), epoch, {{0, ++requests}, "U1"}, {1},
                    repository->previous_version(key));
    edit.write(path, value);
    return {key, edit.finish()};
  }
  crdt::Change write(const std::string& key, const std::string& path, const std::string& value) {
    crdt::Change change{{edit(key, path, value)}, {{"t" + std::to_string(requests), value}}};
    const auto outcome = repository->apply(change);
    EXPECT_TRUE(outcome && outcome->applied == crdt::Applied::kApplied);
    return change;
  }

  node::MemoryStore store;
  std::unique_ptr<crdt::Repository> repository;
  crdt::ReplicaId epoch;
  std::vector<crdt::Bytes> inserted;
  std::uint64_t requests = 0;
};

}  // namespace tests
