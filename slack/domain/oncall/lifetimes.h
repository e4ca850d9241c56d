// What ends when a person leaves, returns or is deleted. See docs/design/security.md.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "slack/domain/oncall/setup.h"

namespace slack::oncall {

// Returns the lifetime_in() the user's sign-ins. Fails while their document is corrupt.
[[nodiscard]] crdt::Result<std::uint32_t> lifetime_of(const PeerView& peer,
                                                      const std::string& user);

using DocumentWrites = std::map<std::string, std::function<void(crdt::Edit&)>>;  // By key.

// Returns what must be stored together with a change of these entries of `people`.
[[nodiscard]] DocumentWrites writes_for_people(OnCallSetup& before, OnCallSetup& after,
                                               const std::vector<std::string>& entries);

// Whether a change gives a deleted person's handle to someone else. With the same `email`, it only
// undoes the deletion.
[[nodiscard]] bool is_reused_handle(OnCallSetup& before, OnCallSetup& after,
                                    const std::string& handle);

// Names the tokens of people who have left. Revoking them unasked could silence a monitor.
[[nodiscard]] Findings review_tokens_of_leavers(OnCallSetup& setup);

}  // namespace slack::oncall
