// The reply to `at`: the incident and its open tasks at an earlier time.
#pragma once

#include "slack/domain/incident/change/draft.h"
#include "slack/domain/incident/render/reply.h"

namespace slack::incident {

// `document` is the present one. REQUIRES all activities since `time`.
void write_past_board(ReplyBuilder& out, const crdt::Document& document, const History& history,
                      crdt::WallTime time, const Situation& situation);

}  // namespace slack::incident
