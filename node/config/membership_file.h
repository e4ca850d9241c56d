// The membership file: the operators and roster entries that a peer received when it was set up.
//
// `muster init` and `muster join` write it, and every start reads it. Later roster changes are in
// the store.
//
// Each line is "operator" and a key, "entry" and a signed roster entry, or "secret" and a share
// (gossip/roster/secret_share.h), in hexadecimal. "#" starts a comment. Errors name the line.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"
#include "crdt/document/record.h"
#include "gossip/crypto/signing_keys.h"

namespace node {

struct Membership {
  std::set<gossip::VerifyKey> operators;
  std::vector<crdt::Record> entries;

  bool operator==(const Membership&) const = default;
};

[[nodiscard]] std::string membership_text(const Membership& membership);
[[nodiscard]] crdt::Result<Membership> read_membership(std::string_view text,
                                                       const std::string& cluster);
// Reads and parses the file at `path`. Errors name the file.
[[nodiscard]] crdt::Result<Membership> load_membership(const std::string& path,
                                                       const std::string& cluster);

}  // namespace node
