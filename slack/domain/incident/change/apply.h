// The entry points that turn a command or a button's action into changes.
#pragma once

#include <cstddef>
#include <functional>

#include "slack/domain/incident/change/draft.h"
#include "slack/domain/incident/grammar/command.h"
#include "slack/runtime/feature/context.h"

namespace slack::incident {

// Returns the situation of a request that this peer handles now. Its `history` is empty.
[[nodiscard]] Situation situation_of(FeatureContext& context, ChannelId id,
                                     const Settings& settings);

// Returns false for a command that never changes anything. `index` is the command's position in its
// request.
bool apply_command(Draft& draft, const Command& command, std::size_t index = 0);

// Whether the action refers to a change that has not reached this document.
[[nodiscard]] bool is_ahead(const crdt::Document& document, const SetField& set);

// Leaves the field alone, with a kStale remark, if it has changed since it was shown.
void apply_field(Draft& draft, const SetField& set);

// Stores a change to another incident than the request's, or one made by background work. Does
// nothing if `origin` has been handled. Returns the refusal, if there is one.
[[nodiscard]] std::optional<Question> commit_draft(FeatureContext& context,
                                                   const Situation& situation,
                                                   const RequestOrigin& origin,
                                                   const std::function<void(Draft&)>& write);

// Like commit_draft(), for a `write` that is safe to repeat and may record no event. Returns false
// if the store failed.
[[nodiscard]] bool commit_writes(FeatureContext& context, const Situation& situation,
                                 const RequestOrigin& origin,
                                 const std::function<void(Draft&)>& write);

// Stores a draft with its idempotency marker, and consumes its edit. Returns false if the store
// refused it. REQUIRES draft.changed().
[[nodiscard]] bool commit_changes(FeatureContext& context, Draft& draft);

}  // namespace slack::incident
