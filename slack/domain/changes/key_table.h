// The table of the keys that an older peer lacks, or that name a time zone.
#pragma once

#include "slack/runtime/hooks/hooks.h"

namespace slack::changes {

// Refuses a key of the section that the cluster cannot use now. REQUIRES `preview.peer`.
[[nodiscard]] crdt::Result<void> admit_keys(const ApplyPreview& preview, const SharedKey& shared);

}  // namespace slack::changes
