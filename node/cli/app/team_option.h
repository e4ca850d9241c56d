// The option --team.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <string_view>

#include "node/cli/common/parsed_option.h"
#include "slack/base/ids/slack_id.h"
#include "slack/workspace/persona/input/fields.h"

namespace node::cli {

inline void add_team_option(
    CLI::App& command, std::string& team,
    const std::string& help = "The workspace id; optional if the peer is configured for only one") {
  const auto parse = [](std::string_view text) { return slack::parse_id(text, "TE"); };
  add_parsed_option(command, "--team", team, parse, help);
}

}  // namespace node::cli
