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
  std::size_t alerts = 50;  // How many recent ones are compared.
};

struct Migration {
  std::string file;
  std::string report;
  // Every schedule was compared, none differs, and no recent alert would now wake nobody.
  bool is_proven = false;
};

// Fails if the account cannot be read whole.
[[nodiscard]] crdt::Result<Migration> migrate(const Product& product, Fetch fetch,
                                              const MigrationOptions& options);

// Whether this is the file of a Migration, and nobody has edited it.
[[nodiscard]] bool is_unedited(std::string_view file);

}  // namespace node::migrate
