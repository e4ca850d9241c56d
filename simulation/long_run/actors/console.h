// Sends requests with people's own sessions.
#pragma once

#include <map>
#include <string>

#include "simulation/long_run/site/peer.h"

namespace simulation::long_run {

class Console {
 public:
  explicit Console(Peer& peer) : peer_(peer) {}

  // `path` follows "/api/v1". Someone without a session first signs in with an invitation. If that
  // fails, the status is 0.
  Reply post(const std::string& person, const std::string& path, const nlohmann::json& body);

 private:
  [[nodiscard]] std::string sign_in(const std::string& person);

  Peer& peer_;
  std::map<std::string, std::string> cookies_;  // By person.
};

}  // namespace simulation::long_run
