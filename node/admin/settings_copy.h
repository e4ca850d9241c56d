// Keeps the stored settings in memory, so that an edit does not read all of them.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "crdt/repository/read_view.h"
#include "node/admin/apply_plan.h"

namespace node {

class SettingsCopy {
 public:
  explicit SettingsCopy(crdt::ReadView& repository) : repository_(repository) {}

  // Reads the keys that the log has named since the last call, which the result is valid until.
  // Fails if one of them is corrupt.
  [[nodiscard]] crdt::Result<const StoredSettings*> current();
  // Changes whenever current() finds another value.
  [[nodiscard]] std::uint64_t generation() const { return generation_; }

 private:
  // Returns the keys of documents.
  [[nodiscard]] std::set<std::string> outdated_keys() const;

  crdt::ReadView& repository_;
  StoredSettings stored_;
  std::optional<std::uint64_t> current_at_row_;
  std::uint64_t generation_ = 0;
};

}  // namespace node
