// What users do in the Slack client. Each action returns the form body that Slack sends to the app,
// with a fresh trigger id. SlackWorkspace::sign_body() signs it.
#pragma once

#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "crdt/base/instant.h"
#include "crdt/base/result.h"
#include "slack/fake/core/files.h"
#include "slack/fake/views.h"

namespace slack::fake {

// What a user enters in a modal, by block_id or action_id: the text of a text input, the value of a
// radio button or menu option, the comma-separated values of checkboxes, or the content of a file.
// Other inputs keep their initial values.
using ModalInput = std::map<std::string, std::string>;

class Client {
 public:
  Client(const SlackSetup& setup, Views& views, Files& files)
      : setup_(setup), views_(views), files_(files) {}

  // Types a slash command such as "/persona edit :x:".
  [[nodiscard]] std::string command(crdt::WallTime now, const std::string& user,
                                    std::string_view line, const std::string& channel = "C1");

  // Presses the first button whose label, action_id or value equals `button`. `message` is JSON:
  // the response to a command, or ChannelMessage::blocks.
  [[nodiscard]] crdt::Result<std::string> press(crdt::WallTime now, const std::string& user,
                                                std::string_view message, std::string_view button,
                                                const std::string& channel = "C1");
  [[nodiscard]] crdt::Result<std::string> press_in_modal(crdt::WallTime now,
                                                         const std::string& user,
                                                         std::string_view button);

  // Submits the user's modal. Fails where the Slack client would, for example on an empty required
  // field. Pass the app's response to Views::respond().
  [[nodiscard]] crdt::Result<std::string> submit(crdt::WallTime now, const std::string& user,
                                                 const ModalInput& input);

 private:
  [[nodiscard]] crdt::Result<std::string> interaction(crdt::WallTime now, const std::string& user,
                                                      nlohmann::json payload);
  [[nodiscard]] crdt::Result<nlohmann::json> state_of(const nlohmann::json& element,
                                                      const std::string& entered);
  [[nodiscard]] nlohmann::json upload(const std::string& bytes);

  const SlackSetup& setup_;
  Views& views_;
  Files& files_;
  std::uint64_t uploads_ = 0;
};

}  // namespace slack::fake
