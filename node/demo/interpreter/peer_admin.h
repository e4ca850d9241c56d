// Calls a peer's admin API through a back end, as AdminClient does over HTTP.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "node/demo/interpreter/backend.h"
#include "node/demo/interpreter/peer_status.h"

namespace node::cli {

struct PeerAdmin {
  ChatBackend& backend;
  int peer = 0;
  std::string token{};  // Empty selects the operator's.

  // Returns the response, whatever its status.
  [[nodiscard]] crdt::Result<HttpReply> call(std::string_view method, std::string_view target,
                                             std::string body = {},
                                             std::string_view media_type = kJson) const;
  // These return the body of a success, and otherwise fail with the peer's message.
  [[nodiscard]] crdt::Result<nlohmann::json> ask(std::string_view method, std::string_view target,
                                                 const nlohmann::json& body = {}) const;
  [[nodiscard]] crdt::Result<nlohmann::json> upload(std::string_view target,
                                                    std::string_view media_type,
                                                    std::string bytes) const;
  [[nodiscard]] crdt::Result<PeerStatus> status() const;
  // `request` has the name and the role. Returns the token.
  [[nodiscard]] crdt::Result<std::string> grant(const nlohmann::json& request) const;
};

}  // namespace node::cli
