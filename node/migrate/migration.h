// Imports an account, writes it as a file for `muster apply`, and checks that file's shifts.
#pragma once

#include <string>
#include <string_view>

#include "node/migrate/products.h"

namespace node::migrate {

struct MigrationOptions {
  Interval range;        // Of the comparison.
  crdt::WallTime since;  // What has ended by then is left out.
  bool is_trial = false;
  Account::OnProgress on_progress{};
};

struct Migration {
  std::string file;
  std::string report;
  bool is_proven = false;  // Every schedule was compared, and none differs.
};

// Fails if the account cannot be read whole.
[[nodiscard]] crdt::Result<Migration> migrate(const Product& product, Fetch fetch,
                                              const MigrationOptions& options);

// Whether this is the file of a Migration, and nobody has edited it.
[[nodiscard]] bool is_unedited(std::string_view file);

}  // namespace node::migrate
