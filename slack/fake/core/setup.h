// The settings of one fake Slack workspace and of the app in it.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>

namespace slack::fake {

inline constexpr const char* kAppId = "A1";
inline constexpr const char* kBotId = "BMUSTER";
inline constexpr const char* kBotUserId = "UMUSTER";

struct SlackSetup {
  std::string team = "T1";
  std::string enterprise{};           // The Enterprise Grid organization, if there is one.
  bool organization_install = false;  // REQUIRES `enterprise`.
  // The start of the URLs of avatars and files, without a trailing slash.
  std::string base_url = "https://slack.test";
  std::string client_id = "1.2";
  std::string client_secret = "client-secret";
  std::chrono::seconds token_lifetime{0};  // Zero disables token rotation. Slack uses 12 hours.
  bool rate_limits = true;
  // Another workspace of `enterprise`. While it is set, commands, interactions and events come from
  // there. The authorization of an event still names `team`.
  std::string other_team{};
  // The app's own messages, pins, reactions and invitations queue events, as in Slack.
  bool own_events = false;
  std::uint64_t first_new_channel = 1;  // Created channels have the id "CNEW" and a number.
  bool record_payloads = true;          // For SlackWebApi::accepted().

  [[nodiscard]] const std::string& sender_team() const {
    return other_team.empty() ? team : other_team;
  }
};

}  // namespace slack::fake
