// Turns commands into an Outcome. It needs no FeatureContext, and equal inputs give equal bytes.
#pragma once

#include <functional>
#include <string_view>
#include <vector>

#include "slack/domain/incident/answer.h"
#include "slack/domain/incident/change/draft.h"
#include "slack/workspace/feature/outcome.h"
#include "slack/workspace/inbound/request.h"

namespace slack::incident {

// Runs `write` on a draft of `edit`, unless the request has been handled. `verb` is static.
// `afterword` ends the reply if something has changed.
[[nodiscard]] Outcome change_outcome(const SlashCommand& sender, const Situation& situation,
                                     crdt::Edit edit, std::string_view verb,
                                     const std::function<void(Draft&)>& write,
                                     std::string_view afterword = {});

// Runs the result of parse(). A command that needs Slack's Web API gets only a hint in reply.
[[nodiscard]] Outcome command_outcome(const SlashCommand& sender, const Situation& situation,
                                      crdt::Edit edit, const std::vector<Command>& commands,
                                      bool asks_first = false, std::string_view afterword = {});

[[nodiscard]] Outcome reply_with(std::string markup);
// Has the replica handle the request again soon.
[[nodiscard]] Outcome defer_reply();

}  // namespace slack::incident
