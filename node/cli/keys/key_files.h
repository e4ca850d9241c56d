// Replaces the two operator key files, so that no crash can lose a key that the cluster trusts.
//
// stage() writes the new keys to FILE.next before any peer hears of them. install() renames them
// after a peer has stored the rotation. Both handle the recovery key first, so a rotation is
// unfinished exactly while the operator key's FILE.next exists.
#pragma once

#include <optional>
#include <string>

#include "node/cli/cluster/operator_key.h"

namespace node::cli {

struct KeyPair {
  OperatorKey primary;
  OperatorKey recovery;
};

class KeyFiles {
 public:
  // An empty path selects the default. Links are resolved.
  KeyFiles(const std::string& primary, const std::string& recovery);
  KeyFiles(const KeyFiles&) = delete;
  KeyFiles& operator=(const KeyFiles&) = delete;
  ~KeyFiles();

  // Locks out other rotations, and reads the files. Call it once, before the other methods.
  [[nodiscard]] crdt::Result<void> open();

  [[nodiscard]] const KeyPair& present() const { return present_; }
  // The new keys of an unfinished rotation.
  [[nodiscard]] const std::optional<KeyPair>& staged() const { return staged_; }
  // Whether install() was interrupted. The present recovery key is then the new one.
  [[nodiscard]] bool half_installed() const;

  [[nodiscard]] crdt::Result<void> stage(const KeyPair& keys) const;
  [[nodiscard]] crdt::Result<void> install() const;

  [[nodiscard]] const std::string& primary_path() const { return primary_; }
  [[nodiscard]] const std::string& recovery_path() const { return recovery_; }

 private:
  std::string primary_;
  std::string recovery_;
  int lock_ = -1;
  KeyPair present_;
  std::optional<KeyPair> staged_;
};

}  // namespace node::cli
