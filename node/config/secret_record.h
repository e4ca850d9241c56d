// Records which cluster secret a peer last started with, so that `muster doctor` notices a
// replaced secret file. The record is a fingerprint in <data_dir>/cluster-secret.fingerprint.
#pragma once

#include <string>

#include "crdt/base/result.h"
#include "gossip/protocol/config.h"

namespace node {

// Does nothing if `config` has no cluster secret. REQUIRES the store's lock.
[[nodiscard]] crdt::Result<void> record_cluster_secret(const std::string& data_dir,
                                                       const gossip::Config& config);

// Returns true if a different secret is recorded. Returns false if there is no readable record, or
// if `config` has no cluster secret.
[[nodiscard]] bool cluster_secret_changed(const std::string& data_dir,
                                          const gossip::Config& config);

}  // namespace node
