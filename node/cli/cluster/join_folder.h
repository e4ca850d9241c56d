// Manages the folder of a joining peer until the join is complete.
//
// An interrupted join can be repeated. While the marker file `joining` exists and config.json does
// not, the folder's files belong to that join, and the next attempt rewrites them. Only the
// identity key is reused, because the token may already be bound to it.
//
// Unless keep() was called, the destructor removes what this object created. A folder that holds
// another peer is refused and left unchanged.
#pragma once

#include <string>

#include "crdt/base/result.h"
#include "gossip/crypto/noise_keys.h"
#include "node/cli/cluster/node_files.h"

namespace node::cli {

class JoinFolder {
 public:
  explicit JoinFolder(std::string dir) : dir_(std::move(dir)) {}
  ~JoinFolder();
  JoinFolder(const JoinFolder&) = delete;
  JoinFolder& operator=(const JoinFolder&) = delete;

  // Creates and enters the folder (make_dir_and_drop_privileges), or resumes an interrupted join.
  // Returns the identity.
  [[nodiscard]] crdt::Result<gossip::PrivateKey> open();

  // Keeps the identity key even if the join fails. Call it once a sponsor may have admitted the
  // key.
  void keep() { kept_ = true; }

  // REQUIRES open().
  [[nodiscard]] crdt::Result<void> finish(const NodeFiles& files);

 private:
  [[nodiscard]] std::string path(const char* name) const { return dir_ + "/" + name; }
  void remove(const char* name) const;

  std::string dir_;
  bool made_dir_ = false;
  bool made_marker_ = false;
  bool made_key_ = false;
  bool opened_ = false;
  bool kept_ = false;
};

}  // namespace node::cli
