// Performs what a user does on the demo's page. No action waits for its effects: the page sees them
// in a later state.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "node/demo/browser/world.h"
#include "node/demo/interpreter/chat.h"

namespace node::cli {

class PageActions {
 public:
  explicit PageActions(const DemoWorld& world)
      : world_(world), chat_(world.backend, world.session.controls().cast()) {}

  // Every request has "user" (an id), "channel" (an id) and "peer" (a number). Returns a remark for
  // the user, which may be empty.
  [[nodiscard]] crdt::Result<std::string> perform(std::string_view action,
                                                  const nlohmann::json& request);

 private:
  using Json = nlohmann::json;
  using Done = crdt::Result<void>;

  [[nodiscard]] crdt::Result<ChatActor> actor_of(const Json& request);

  // The comments name the further members of each request.
  [[nodiscard]] crdt::Result<std::string> control(const Json& request);         // line
  [[nodiscard]] Done type(const ChatActor& actor, const Json& request);         // text
  [[nodiscard]] Done press(const ChatActor& actor, const Json& request);        // place, button
  [[nodiscard]] Done use_message(const ChatActor& actor, const Json& request);  // ts, shortcut
  [[nodiscard]] Done submit(const ChatActor& actor, const Json& request);       // values, files
  [[nodiscard]] Done close_modal(const ChatActor& actor, const Json& request);
  [[nodiscard]] Done open_home(const ChatActor& actor, const Json& request);
  [[nodiscard]] Done set_status(const ChatActor& actor, const Json& request);  // emoji
  [[nodiscard]] Done connect(const ChatActor& actor, const Json& request);
  // Presses the action of a push. The load balancer chooses the peer.
  [[nodiscard]] Done acknowledge(const ChatActor& actor, const Json& request);  // id

  DemoWorld world_;
  DemoChat chat_;
};

}  // namespace node::cli
