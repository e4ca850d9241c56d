// Finds the parts of a valid value that cannot do what its author meant: patterns in another
// syntax, unknown severities, and a list of urgent severities that skips one.
//
// Stored entries may have them, so a change is refused only for those that it adds.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/changes/renames.h"
#include "slack/domain/incident/settings/settings.h"

namespace slack::changes {

// Returns the first mistake for which a new key with this value would be refused.
[[nodiscard]] crdt::Result<void> refuse_mistakes(const SharedKey& shared, std::string_view json,
                                                 const incident::Settings& settings);

// Refuses a mistake that the file adds to one of its entries, and warns of their other ones. If the
// file has the section "settings", it warns of those in all entries.
[[nodiscard]] crdt::Result<void> review_mistakes(const SharedKey& shared,
                                                 const ApplyPreview& before,
                                                 const ApplyPreview& after,
                                                 const std::vector<Rename>& renames,
                                                 std::vector<std::string>& warnings);

}  // namespace slack::changes
