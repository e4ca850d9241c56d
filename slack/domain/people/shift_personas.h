// The personas that schedules give to whoever is on call, in the document paging/person/<user>.
#pragma once

#include <string>

#include "crdt/document/edit.h"

namespace slack::users {

// Returns the emoji, as the operator wrote it, of a schedule for which the user is on call, or "".
[[nodiscard]] std::string shift_persona_in(const crdt::Document& person);
// An empty `emoji` ends it. Writes nothing if the value is there.
void write_shift_persona(crdt::Edit& edit, const std::string& schedule, const std::string& emoji);

}  // namespace slack::users
