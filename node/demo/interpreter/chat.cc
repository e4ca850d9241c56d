#include "node/demo/interpreter/chat.h"

#include <vector>

#include "node/demo/language/people.h"

namespace node::cli {

std::string demo_channel_id(ChatBackend::Workspace& workspace, const std::string& name) {
  const slack::fake::SlackChannel* known = workspace.directory().named(name);
  return known != nullptr ? known->id : channel_id_of(name);
}

crdt::Result<std::string> DemoChat::command(const ChatActor& actor, const std::string& typed) {
  if (auto up = backend_.require_slack(); !up) return up.error();
  std::string request;
  backend_.with_slack([&](Workspace& workspace) {
    request = workspace.client().command(backend_.now().wall, actor.user,
                                         escape_typed(typed, cast_), actor.channel);
  });
  auto body = send(actor.peer, std::move(request));
  if (!body || body->empty()) return body;
  crdt::Result<std::string> ts;
  backend_.with_slack([&](Workspace& workspace) {
    ts = workspace.responses().show_reply(backend_.now().wall, actor.user, actor.channel, *body);
  });
  return ts;
}

crdt::Result<std::size_t> DemoChat::say(const ChatActor& actor, const std::string& typed) {
  return send_events_of(actor.peer, [&](Workspace& workspace) {
    workspace.people().say(backend_.now().wall, actor.channel, actor.user,
                           escape_typed(typed, cast_));
  });
}

crdt::Result<void> DemoChat::interact(int peer, const Press& press) {
  if (auto up = backend_.require_slack(); !up) return up;
  crdt::Result<std::string> request;
  backend_.with_slack([&](Workspace& workspace) { request = press(workspace); });
  if (!request) return request.error();
  if (const auto sent = send(peer, std::move(*request)); !sent) return sent.error();
  return {};
}

crdt::Result<void> DemoChat::submit(const ChatActor& actor, const slack::fake::ModalInput& input) {
  if (auto up = backend_.require_slack(); !up) return up;
  crdt::Result<std::string> body;
  backend_.with_slack([&](Workspace& workspace) {
    body = workspace.client().submit(backend_.now().wall, actor.user, input);
  });
  if (!body) return body.error();
  const auto answer = backend_.send(actor.peer, request_from_slack(backend_, *body));
  if (!answer) return answer.error();
  if (answer->status != 200)
    return crdt::Error("the peer answered " + std::to_string(answer->status));
  crdt::Result<void> shown;
  backend_.with_slack(
      [&](Workspace& workspace) { shown = workspace.views().respond(actor.user, answer->body); });
  return shown;
}

crdt::Result<std::size_t> DemoChat::send_events_of(int peer,
                                                   const std::function<void(Workspace&)>& action) {
  if (auto up = backend_.require_slack(); !up) return up.error();
  if (auto running = backend_.require_running(peer); !running) return running.error();
  std::vector<slack::fake::OutgoingEvent> events;
  backend_.with_slack([&](Workspace& workspace) {
    action(workspace);
    events = workspace.events().take();
  });
  for (const slack::fake::OutgoingEvent& event : events) {
    if (const auto sent = send(peer, event.body); !sent) return sent.error();
  }
  return events.size();
}

crdt::Result<void> DemoChat::again(int peer) {
  if (auto up = backend_.require_slack(); !up) return up;
  if (const auto sent = send_last(peer); !sent) return sent.error();
  return {};
}

crdt::Result<std::string> DemoChat::send(int peer, std::string body) {
  last_call_ = request_from_slack(backend_, std::move(body));
  return send_last(peer);
}

crdt::Result<std::string> DemoChat::send_last(int peer) {
  if (!last_call_) return crdt::Error("there is no request to repeat");
  const auto answer = backend_.send(peer, *last_call_);
  if (!answer) return crdt::Error(answer.error().message + " (Slack would show a failure)");
  if (on_answer_) on_answer_(*answer);
  if (answer->status == 200) return answer->body;
  return crdt::Error(name_of(peer) + " answered " + std::to_string(answer->status) +
                     " (Slack would show a failure)");
}

}  // namespace node::cli
