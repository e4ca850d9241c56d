// The reply to a request that was meant to change something.
#pragma once

#include <string>

#include "slack/domain/incident/change/draft.h"
#include "slack/domain/incident/render/reply.h"

namespace slack::incident {

// Says what was done, shows the tasks concerned, and offers Undo. Shows the refusal instead if
// there is one.
void write_result(ReplyBuilder& out, Draft& draft);

// All offered commands share one request id, so only the first press has an effect.
void write_question(ReplyBuilder& out, Question question, const crdt::RequestId& request);

// Such as "#3: you set !red; <@U2> set !done 8 s before. Kept: !red." `label` is the task's.
[[nodiscard]] std::string remark_sentence(const Remark& remark, std::string_view label,
                                          const Settings& settings, std::string_view reader);

}  // namespace slack::incident
