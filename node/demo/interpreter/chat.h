// Acts as a user of the fake Slack, and takes the requests that result to a peer. The prompt and
// the browser page each have an instance. Every action fails while Slack is down.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "crdt/base/result.h"
#include "node/demo/interpreter/backend.h"

namespace node::cli {

struct ChatActor {
  std::string user;     // An id.
  std::string channel;  // An id.
  int peer = 0;         // Receives the request.
};

// A channel that the app created has an id from Slack. All other ids follow from the name.
[[nodiscard]] std::string demo_channel_id(ChatBackend::Workspace& workspace,
                                          const std::string& name);

class DemoChat {
 public:
  using Workspace = ChatBackend::Workspace;
  using OnAnswer = std::function<void(const HttpReply&)>;

  // `on_answer` sees the peers' responses, except those to submit().
  DemoChat(ChatBackend& backend, const Cast& cast, OnAnswer on_answer = {})
      : backend_(backend), cast_(cast), on_answer_(std::move(on_answer)) {}

  // Sends a slash command as typed. Returns the ts of the reply, or an empty string if the response
  // contained none.
  [[nodiscard]] crdt::Result<std::string> command(const ChatActor& actor, const std::string& typed);
  // Posts a message as typed. Returns the number of events that it caused.
  [[nodiscard]] crdt::Result<std::size_t> say(const ChatActor& actor, const std::string& typed);
  // Sends the interaction that `press` returns.
  using Press = std::function<crdt::Result<std::string>(Workspace&)>;
  [[nodiscard]] crdt::Result<void> interact(int peer, const Press& press);
  [[nodiscard]] crdt::Result<void> submit(const ChatActor& actor,
                                          const slack::fake::ModalInput& input);
  // Runs `action` and sends the events that it causes. Returns their number.
  [[nodiscard]] crdt::Result<std::size_t> send_events_of(
      int peer, const std::function<void(Workspace&)>& action);
  // Sends the last command, interaction or event again, unchanged.
  [[nodiscard]] crdt::Result<void> again(int peer);

 private:
  // Returns the body of a successful response.
  [[nodiscard]] crdt::Result<std::string> send(int peer, std::string body);
  [[nodiscard]] crdt::Result<std::string> send_last(int peer);

  ChatBackend& backend_;
  const Cast& cast_;
  OnAnswer on_answer_;
  std::optional<HttpRequest> last_call_;
};

}  // namespace node::cli
