// Stores settings as another release would, which may accept what this one refuses.
#pragma once

#include "crdt/repository/repository.h"
#include "node/state/records.h"
#include "tests/node/replica/paging/pager.h"

namespace tests::paging {

// Writes shared keys below "incident/" into a peer's store, which skips their validation.
inline void store_unchecked(Pager& team, const char* values) {
  team.cluster.crash(0);
  node::MemoryStore& store = team.cluster.store(0);
  crdt::Repository repository({}, node::origin_of);
  repository.use(store.begin());
  ASSERT_TRUE(repository.open());
  const crdt::ReplicaId self{team.cluster.rng().next()};
  repository.begin_epoch(self);
  const json parsed = json::parse(values);
  for (const auto& [name, value] : parsed.items()) {
    const std::string key = "config/incident/" + name;
    const crdt::Document document = repository.copy_of(key).value();
    crdt::Edit edit(document, self, {crdt::request_id_of({key}), "later"},
                    {team.now().time_since_epoch().count()});
    edit.write("value", value.dump());
    ASSERT_TRUE(repository.apply({{{key, edit.finish()}}, {}}));
  }
  ASSERT_TRUE(store.commit());
  team.cluster.start(0);
  team.wait(10s);
}

}  // namespace tests::paging
