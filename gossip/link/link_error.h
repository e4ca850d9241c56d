// The result of handling a message.
#pragma once

#include <optional>
#include <string>

namespace gossip {

// A reason to close the link.
struct LinkError {
  std::string reason;
  bool violation = true;   // False if the remote peer is not at fault.
  bool is_logged = false;  // The reason recurs at every redial, and was logged the first time.
};

// Empty if the link stays open.
using LinkResult = std::optional<LinkError>;

}  // namespace gossip
