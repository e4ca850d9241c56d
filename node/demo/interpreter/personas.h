// Connects the sample users to the demo's peers, and gives ann her pairs.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "crdt/base/result.h"
#include "node/demo/interpreter/profiles.h"

namespace node::cli {

class DemoPersonas : public DemoProfiles {
 public:
  DemoPersonas(ClusterBackend& backend, const Cast& cast)
      : DemoProfiles(backend, cast), cluster_(backend) {}

  // Onboards and connects ann. REQUIRES running peers.
  [[nodiscard]] crdt::Result<void> set_up();

  // These take a name such as "ann". They wait briefly for the peers to update the profile.
  [[nodiscard]] crdt::Result<void> connect(int peer, const std::string& user);
  [[nodiscard]] crdt::Result<void> set_status(int peer, const std::string& user,
                                              const std::string& emoji);

  // Explains why the profile may not match the status. Empty if there is no such reason.
  [[nodiscard]] std::string hint(int peer, const std::string& user);

 private:
  [[nodiscard]] crdt::Result<void> wait_for_queue(int peer, const std::string& user);
  [[nodiscard]] nlohmann::json entry_of(int peer, const std::string& user);

  ClusterBackend& cluster_;
};

}  // namespace node::cli
