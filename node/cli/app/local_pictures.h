// Converts the picture files that a users.json refers to, one at a time.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node/cli/app/onboard_report.h"
#include "node/cli/app/spool.h"
#include "node/cli/app/users_folder.h"

namespace node::cli {

struct LocalPicture {
  std::string stored_name;
  std::vector<PairRef> pairs;  // The pairs that use it. Not empty.
};

struct LocalPictures {
  std::vector<LocalPicture> pictures;  // Distinct.
  std::optional<Spool> spool;          // Their bytes, in order. Unset if none was kept.
  std::vector<PictureFailure> failures;
};

// Reports every missing or invalid picture in `failures`. Returns an error only if the spool cannot
// be written. Without `keep`, the converted bytes are discarded.
[[nodiscard]] crdt::Result<LocalPictures> convert_local_pictures(const UsersFolder& folder,
                                                                 bool keep);

}  // namespace node::cli
