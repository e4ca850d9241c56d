// Makes the later of concurrent `peers drain` and `peers activate` commands count.
//
// Roster entries have no time, so each command also writes a register for its peer. A peer that
// finds concurrent values in its own register signs a further entry, with the state of the latest.
#pragma once

#include "node/admin/api.h"

namespace node {

// Call it after storing an operator's entry. It does nothing unless that drains or activates.
void note_state_command(AdminContext& context, const AdminRequest& request,
                        const gossip::Member& before, const gossip::Member& after);

// Returns the change that ends the conflict in the register, or an empty one if there is nothing to
// do yet. It submits the further entry itself.
[[nodiscard]] crdt::Change settle_own_state(crdt::Repository& repository, gossip::Peer& peer,
                                            const gossip::Config& config);

}  // namespace node
