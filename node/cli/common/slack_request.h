// Builds and signs a slash command request as Slack does.
//
// The form has Slack's fields in Slack's order; see
// docs.slack.dev/interactivity/implementing-slash-commands. Sending the same request again, to any
// peer, is a retry. A new trigger id makes it a new command.
#pragma once

#include <chrono>
#include <string>
#include <string_view>

#include "node/net/http_client.h"

namespace node::cli {

struct SlashCommand {
  std::string token = "deprecated";  // Slack still sends it and tells apps to ignore it.
  std::string team_id = "T0MUSTER";
  std::string team_domain = "muster";
  std::string channel_id = "C0INCIDENT";
  std::string channel_name = "incident";
  std::string user_id = "U0ANN";
  std::string user_name = "ann";
  std::string command = "/ir";
  std::string text;
  std::string api_app_id = "A0MUSTER";
  std::string trigger_id;
};

// Returns a unique trigger id in Slack's format.
[[nodiscard]] std::string fresh_trigger_id();

// Returns the form-encoded body.
[[nodiscard]] std::string form_of(const SlashCommand& command);

// Returns the whole request, signed with the Unix time `when`.
[[nodiscard]] HttpCall signed_call(const SlashCommand& command, std::string_view signing_secret,
                                   std::chrono::seconds when);

// Signs with the current time.
[[nodiscard]] HttpCall signed_call(const SlashCommand& command, std::string_view signing_secret);

}  // namespace node::cli
