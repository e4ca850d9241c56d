// Replies that need no token and no channel membership: the response to a slash command, and posts
// to a response_url. Follows docs.slack.dev/interactivity/handling-user-interaction.
#pragma once

#include <chrono>
#include <map>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "slack/fake/channels/channels.h"
#include "slack/fake/core/wire.h"

namespace slack::fake {

class Responses {
 public:
  static constexpr int kUsesMax = 5;
  static constexpr std::chrono::minutes kLifetime{30};
  static constexpr std::string_view kPath = "/hooks/";

  Responses(const SlackSetup& setup, Channels& channels, PayloadLog& payloads)
      : setup_(setup), channels_(channels), payloads_(payloads) {}

  // Returns a new response_url. `ts` names the message whose button was pressed, if there is one.
  [[nodiscard]] std::string issue_url(crdt::WallTime now, const std::string& user,
                                      const std::string& channel, const std::string& ts = {});
  // Answers a POST to the path of a response_url.
  [[nodiscard]] WebReply post(crdt::WallTime now, std::string_view path, std::string_view body);

  // Checks the JSON response to a slash command against Slack's limits, and logs it as accepted.
  [[nodiscard]] crdt::Result<void> accept_reply(std::string_view body);
  // Like accept_reply(), and also adds the message to the channel. Returns its ts.
  [[nodiscard]] crdt::Result<std::string> show_reply(crdt::WallTime now, const std::string& user,
                                                     const std::string& channel,
                                                     std::string_view body);

 private:
  struct Url {
    std::string user;
    std::string channel;
    std::string ts;
    crdt::WallTime expires;
    int uses = 0;
  };

  std::string show(crdt::WallTime now, const std::string& user, const std::string& channel,
                   const nlohmann::json& message);

  const SlackSetup& setup_;
  Channels& channels_;
  PayloadLog& payloads_;
  std::map<std::string, Url, std::less<>> urls_;  // By path.
};

}  // namespace slack::fake
