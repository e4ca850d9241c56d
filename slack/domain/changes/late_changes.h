// Applies to a renamed entry what another peer did to it under its former name.
//
// Every peer derives the same result from the same documents, so all of them may write.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/changes/renames.h"
#include "slack/runtime/feature/context.h"

namespace slack::changes {

// People cannot be renamed, but one change can delete an entry and give its Slack account to
// another one. Returns such moves among the changed `entries` of `people`.
[[nodiscard]] std::vector<Rename> moved_people(users::PeopleList& before, users::PeopleList& after,
                                               const std::vector<std::string>& entries);
// Edits either entry of such a move, so that a late change finds the other.
void note_moved_person(crdt::Edit& edit, users::PeopleList& before, const Rename& move);

// Takes the key of any changed document.
void carry_across_renames(FeatureContext& context, std::string_view key);

}  // namespace slack::changes
