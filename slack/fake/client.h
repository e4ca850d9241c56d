// What users do in the Slack client. Each action returns the form body that Slack sends to the app,
// with a fresh trigger id. SlackWorkspace::sign_body() signs it. People has the actions that cause
// events instead.
#pragma once

#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "crdt/base/instant.h"
#include "crdt/base/result.h"
#include "slack/fake/channels/responses.h"
#include "slack/fake/core/files.h"
#include "slack/fake/views.h"

namespace slack::fake {

// What a user enters in a modal, by block_id or action_id: the text of a text input, the value of a
// radio button or menu option, a user id, the comma-separated values of checkboxes or of a
// multi-select menu, or the content of a file. Other inputs keep their initial values.
using ModalInput = std::map<std::string, std::string>;

class Client {
 public:
  Client(const SlackSetup& setup, const Users& users, Views& views, Files& files,
         Directory& directory, Channels& channels, Responses& responses)
      : setup_(setup),
        users_(users),
        views_(views),
        files_(files),
        directory_(directory),
        channels_(channels),
        responses_(responses) {}

  // Types a slash command such as "/persona edit :x:".
  [[nodiscard]] std::string command(crdt::WallTime now, const std::string& user,
                                    std::string_view line, const std::string& channel = "C1");

  // Presses the first button whose label, action_id, value or "BLOCK_INDEX/action_id" equals
  // `button`. `message` is JSON: ChannelMessage::blocks, or the response to a command. A response
  // is first added to the channel as an ephemeral message, so that the app can replace it.
  [[nodiscard]] crdt::Result<std::string> press(crdt::WallTime now, const std::string& user,
                                                std::string_view message, std::string_view button,
                                                const std::string& channel = "C1");
  // Presses the button in the newest message that has it and that the user sees, whether ephemeral
  // or not. A `ts` restricts the search to that message.
  [[nodiscard]] crdt::Result<std::string> press_in_channel(crdt::WallTime now,
                                                           const std::string& user,
                                                           std::string_view button,
                                                           const std::string& channel = "C1",
                                                           std::string_view ts = {});
  [[nodiscard]] crdt::Result<std::string> press_in_dm(crdt::WallTime now, const std::string& user,
                                                      std::string_view button);
  [[nodiscard]] crdt::Result<std::string> press_in_modal(crdt::WallTime now,
                                                         const std::string& user,
                                                         std::string_view button);
  [[nodiscard]] crdt::Result<std::string> press_in_home(crdt::WallTime now, const std::string& user,
                                                        std::string_view button);

  [[nodiscard]] std::string global_shortcut(crdt::WallTime now, const std::string& user,
                                            std::string_view callback_id);
  // REQUIRES that the message exists.
  [[nodiscard]] std::string message_shortcut(crdt::WallTime now, const std::string& user,
                                             std::string_view callback_id,
                                             const std::string& channel, const std::string& ts);

  // Submits the user's modal. Fails where the Slack client would, for example on an empty required
  // field. Pass the app's response to Views::respond().
  [[nodiscard]] crdt::Result<std::string> submit(crdt::WallTime now, const std::string& user,
                                                 const ModalInput& input);

 private:
  [[nodiscard]] std::string interaction(crdt::WallTime now, const std::string& user,
                                        nlohmann::json payload);
  [[nodiscard]] crdt::Result<std::string> press_in_message(crdt::WallTime now,
                                                           const std::string& user,
                                                           const std::string& channel,
                                                           const ChannelMessage& message,
                                                           std::string_view button);
  [[nodiscard]] crdt::Result<std::string> press_in_view(crdt::WallTime now, const std::string& user,
                                                        const nlohmann::json& view,
                                                        std::string_view button);
  [[nodiscard]] std::string channel_name(const std::string& channel);
  [[nodiscard]] crdt::Result<nlohmann::json> state_of(const nlohmann::json& element,
                                                      const std::string& entered);
  [[nodiscard]] nlohmann::json upload(const std::string& bytes);

  const SlackSetup& setup_;
  const Users& users_;
  Views& views_;
  Files& files_;
  Directory& directory_;
  Channels& channels_;
  Responses& responses_;
  std::uint64_t uploads_ = 0;
};

}  // namespace slack::fake
