// The table of the keys that an older peer lacks, or that name a time zone.
#pragma once
#include <cstddef>
#include <string_view>

#include "slack/runtime/hooks/hooks.h"

namespace slack::changes {

// Refuses a key of the section that the cluster cannot use now. REQUIRES `preview.peer`.
[[nodiscard]] crdt::Result<void> admit_keys(const ApplyPreview& preview, const SharedKey& shared);

// As compact JSON. It is larger for the keys whose lists can need more than one leaf.
[[nodiscard]] std::size_t value_bytes_max(std::string_view key);

}  // namespace slack::changes
