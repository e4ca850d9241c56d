// The question before a change that can lose a page or stored records.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "node/net/http_client.h"

namespace node::cli {

inline constexpr const char* kAcceptRisksHelp =
    "Do not ask before silencing urgent alerts, making private ones public, putting someone on "
    "call who cannot be paged, or overwriting edits made in the console. Without a terminal, such "
    "a change needs this flag";

// Prints the risks, and fails unless the user accepts them.
[[nodiscard]] crdt::Result<void> confirm_risks(const std::vector<std::string>& risks);

using SendChange = std::function<crdt::Result<HttpAnswer>(bool is_confirmed)>;

// Sends a change. If the peer lists risks instead of making it, asks the user and sends it again.
[[nodiscard]] crdt::Result<HttpAnswer> send_confirmed(bool yes, const SendChange& send);

}  // namespace node::cli
