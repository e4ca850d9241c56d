// Operator keys: the files that hold them. They belong to whoever runs the cluster and lie apart
// from the nodes, which know only the public halves.
//
// Shape    a line: the secret half, and the public half of the cluster's other key, by which either
//          knows what the other one signed.
#pragma once

#include <set>
#include <string>

#include "crdt/base/result.h"
#include "gossip/crypto/signing_keys.h"
#include "node/cli/common/command.h"

namespace node::cli {

struct OperatorKeys {
  gossip::SigningSeed primary;   // operator.key
  gossip::SigningSeed recovery;  // recovery.key
};

// Makes both files in `dir`. Never replaces one.
[[nodiscard]] crdt::Result<OperatorKeys> make_operator_keys(const std::string& dir);

struct OperatorKey {
  gossip::SigningSeed seed;
  std::set<gossip::VerifyKey> operators;  // Whose signatures count: its own and the other's.
};

// Returns ~/muster-operator, or an empty string if HOME is not set.
[[nodiscard]] std::string default_operator_dir();

// Returns MUSTER_OPERATOR_KEY, or else operator.key in the default directory. May be empty.
[[nodiscard]] std::string default_operator_key();

// An empty `file` selects default_operator_key().
[[nodiscard]] crdt::Result<OperatorKey> read_operator_key(const std::string& file);

// Adds an optional --operator-key.
void add_operator_option(CLI::App& command, std::string& file);

}  // namespace node::cli
