// Refuses valid values that the cluster cannot use now: a time zone that this peer does not know,
// and whatever a peer of the previous release would misread.
#pragma once
#include <cstddef>
#include <string_view>

#include "slack/runtime/hooks/hooks.h"

namespace slack::changes {

// Checks one section. REQUIRES `preview.peer`.
[[nodiscard]] crdt::Result<void> admit_keys(const ApplyPreview& preview, const SharedKey& shared);

// As compact JSON. It is larger for the keys whose lists can need more than one leaf.
[[nodiscard]] std::size_t value_bytes_max(std::string_view key);

}  // namespace slack::changes
