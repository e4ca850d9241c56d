// The replies to commands that only show something.
#pragma once

#include <cstddef>
#include <string_view>

#include "slack/domain/incident/change/draft.h"
#include "slack/domain/incident/render/reply.h"

namespace slack::incident {

// A page holds all the tasks of a large incident. Long texts make it shorter.
inline constexpr std::size_t kLinesPerPageMax = 25;

// Each function reads through a draft, and refuses the draft instead of writing if it has to ask.
void write_overview(ReplyBuilder& out, Draft& draft, std::string_view command_name);
void write_list(ReplyBuilder& out, Draft& draft, const List& list, std::string_view command_name);
void write_task(ReplyBuilder& out, Draft& draft, const ShowTask& show);
// The newest first.
void write_notes(ReplyBuilder& out, Draft& draft, std::string_view command_name);
void write_timeline(ReplyBuilder& out, Draft& draft, const ShowTimeline& show);

}  // namespace slack::incident
