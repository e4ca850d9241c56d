// Tells a sender that the cluster has admitted, now or earlier, from a stranger.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "crdt/repository/repository.h"

namespace node {

struct KnownSender {
  std::string name;
  crdt::WallTime changed_at;  // When its token was granted or revoked, or its service was edited.
};

// Compares the secret of a token or of a service's key, because anyone can send a known name.
[[nodiscard]] std::optional<KnownSender> find_known_sender(crdt::ReadView& repository,
                                                           std::string_view token);

}  // namespace node
