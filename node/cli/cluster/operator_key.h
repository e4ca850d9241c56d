// Reads and writes operator key files. Operators keep them apart from the peers, which know only
// the public keys.
//
// A file has one line: the secret key, then the public key of the cluster's other operator key.
// Either file can therefore verify the other's signatures. Keys from a rotation are followed by the
// rotations that lead to them, of which only the last is in its full form.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "crdt/document/record.h"
#include "gossip/crypto/signing_keys.h"
#include "node/cli/common/command.h"

namespace node::cli {

struct OperatorKeys {
  gossip::SigningSeed primary;   // operator.key
  gossip::SigningSeed recovery;  // recovery.key
};

// Creates both files in `dir`. Fails if either exists.
[[nodiscard]] crdt::Result<OperatorKeys> make_operator_keys(const std::string& dir);

struct OperatorKey {
  gossip::SigningSeed seed;
  std::set<gossip::VerifyKey> operators;  // The trusted public keys: this one and the other one.
  std::vector<crdt::Record> rotations{};
};

// Returns the contents of the key's file, which are secret.
[[nodiscard]] std::string exposed_line(const OperatorKey& key);

// Returns ~/muster-operator, or an empty string if HOME is not set.
[[nodiscard]] std::string default_operator_dir();

// Returns MUSTER_OPERATOR_KEY, or else operator.key in the default directory. May be empty.
[[nodiscard]] std::string default_operator_key();

// An empty `file` selects default_operator_key().
[[nodiscard]] crdt::Result<OperatorKey> read_operator_key(const std::string& file);

// Adds an optional --operator-key.
void add_operator_option(CLI::App& command, std::string& file);

}  // namespace node::cli
