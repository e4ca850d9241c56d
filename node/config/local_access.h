// The files in a peer's data directory through which local programs reach its admin API.
//
// - admin.address: the "host:port" of the latest start, written once the peer listens.
// - operator.token: allows every request.
// - reader.token: allows only reading, for dashboards and Prometheus.
//
// `muster setup` or the first start creates the tokens, with mode 0600. To replace one, delete its
// file and restart the peer. Errors name the file.
#pragma once

#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "crdt/base/rng.h"
#include "node/core/admin_token.h"
#include "node/net/host_port.h"

namespace node {

[[nodiscard]] std::string operator_token_file(const std::string& data_dir);
[[nodiscard]] std::string reader_token_file(const std::string& data_dir);
[[nodiscard]] std::string admin_address_file(const std::string& data_dir);

// Returns the operator's token and the reader's, and creates any that is missing. Adds a warning
// for a world-readable file.
[[nodiscard]] crdt::Result<std::vector<AdminToken>> open_local_tokens(
    const std::string& data_dir, crdt::Rng& rng, std::vector<std::string>& warnings);

[[nodiscard]] crdt::Result<std::string> read_token(const std::string& file);

// Writes a wildcard address as the loopback address.
[[nodiscard]] crdt::Result<void> publish_admin_address(const std::string& data_dir,
                                                       const std::string& address);
[[nodiscard]] crdt::Result<HostPort> read_admin_address(const std::string& data_dir);

}  // namespace node
