// Who belongs to a schedule. Schedule::people() also has those whom only its past names.
#pragma once

#include "slack/domain/oncall/entries/schedule.h"
#include "slack/runtime/hooks/hooks.h"

namespace slack::oncall {

// Returns those who have a present or future turn, in a rotation or by an override.
[[nodiscard]] People colleagues_in(const Schedule& schedule, const PeerView& peer);
// The same, without those who have only an override.
[[nodiscard]] People colleagues_in_rotation(const Schedule& schedule, const PeerView& peer);

}  // namespace slack::oncall
