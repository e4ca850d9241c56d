// Changes the store of a ReplicaCluster's peer while the peer is stopped.
#pragma once

#include "crdt/base/check.h"
#include "crdt/repository/repository.h"
#include "tests/support/replica_cluster.h"

namespace tests {

// Stops `peer`, passes its repository to `write`, and starts it again.
template <class Write>
void restart_with(ReplicaCluster& cluster, std::size_t peer, Write write) {
  cluster.crash(peer);
  crdt::Repository repository;
  repository.use(cluster.store(peer).begin());
  CHECK(repository.open());
  repository.begin_epoch({cluster.rng().next() | 1});
  write(repository);
  CHECK(cluster.store(peer).commit());
  cluster.start(peer);
}

}  // namespace tests
