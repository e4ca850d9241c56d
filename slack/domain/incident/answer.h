// Answers the commands that only read. Slack and the API share it.
//
// `command_name` is what users type before a command, such as "/ir".
#pragma once

#include <string>
#include <string_view>

#include "slack/domain/incident/change/draft.h"
#include "slack/domain/incident/grammar/grammar.h"
#include "slack/domain/incident/render/reply.h"

namespace slack::incident {

[[nodiscard]] Vocabulary vocabulary_of(std::string_view command_name, const Settings& settings,
                                       const crdt::Document& document);

// Answers a command that only reads, or refuses the draft. Returns false for any other command.
bool write_answer(ReplyBuilder& out, Draft& draft, const Command& command,
                  std::string_view command_name);

// Says how to do by typing what the form does.
[[nodiscard]] std::string form_alternative(const OpenForm& form, std::string_view command_name);

}  // namespace slack::incident
