#include "node/demo/prompt/chat.h"

#include <vector>

#include "node/demo/harness/event_sender.h"
#include "node/demo/prompt/people.h"
#include "node/os/clock.h"

namespace node::cli {

std::string demo_channel_id(DemoSlack::Workspace& workspace, const std::string& name) {
  const slack::fake::SlackChannel* known = workspace.directory().named(name);
  return known != nullptr ? known->id : channel_id_of(name);
}

ChatRoute route_to(LocalCluster& cluster) {
  const auto require_running = [&cluster](int peer) -> crdt::Result<void> {
    if (cluster[peer].running()) return {};
    return crdt::Error(name_of(peer) + " is down");
  };
  return {require_running,
          [&cluster](int peer, const HttpCall& call) { return cluster[peer].send(call); },
          cluster.signing_secret()};
}

crdt::Result<std::string> DemoChat::command(const ChatActor& actor, const std::string& typed) {
  if (auto up = slack_.require_up(); !up) return up.error();
  std::string request;
  slack_.with([&](Workspace& workspace) {
    request = workspace.client().command(read_clock().wall, actor.user, escape_typed(typed),
                                         actor.channel);
  });
  auto body = send(actor.peer, std::move(request));
  if (!body || body->empty()) return body;
  crdt::Result<std::string> ts;
  slack_.with([&](Workspace& workspace) {
    ts = workspace.responses().show_reply(read_clock().wall, actor.user, actor.channel, *body);
  });
  return ts;
}

crdt::Result<std::size_t> DemoChat::say(const ChatActor& actor, const std::string& typed) {
  return send_events_of(actor.peer, [&](Workspace& workspace) {
    workspace.people().say(read_clock().wall, actor.channel, actor.user, escape_typed(typed));
  });
}

crdt::Result<void> DemoChat::interact(int peer, const Press& press) {
  if (auto up = slack_.require_up(); !up) return up;
  crdt::Result<std::string> request;
  slack_.with([&](Workspace& workspace) { request = press(workspace); });
  if (!request) return request.error();
  if (const auto sent = send(peer, std::move(*request)); !sent) return sent.error();
  return {};
}

crdt::Result<void> DemoChat::submit(const ChatActor& actor, const slack::fake::ModalInput& input) {
  if (auto up = slack_.require_up(); !up) return up;
  return slack_.submit_modal(actor.user, input, [&](const std::string& body) {
    return route_.send(actor.peer, signed_body(body, route_.signing_secret));
  });
}

crdt::Result<std::size_t> DemoChat::send_events_of(int peer,
                                                   const std::function<void(Workspace&)>& action) {
  if (auto up = slack_.require_up(); !up) return up.error();
  if (auto running = route_.require_running(peer); !running) return running.error();
  std::vector<slack::fake::OutgoingEvent> events;
  slack_.with([&](Workspace& workspace) {
    action(workspace);
    events = workspace.events().take();
  });
  for (const slack::fake::OutgoingEvent& event : events) {
    if (const auto sent = send(peer, event.body); !sent) return sent.error();
  }
  return events.size();
}

crdt::Result<void> DemoChat::again(int peer) {
  if (auto up = slack_.require_up(); !up) return up;
  if (const auto sent = send_last(peer); !sent) return sent.error();
  return {};
}

crdt::Result<std::string> DemoChat::send(int peer, std::string body) {
  last_call_ = signed_body(std::move(body), route_.signing_secret);
  return send_last(peer);
}

crdt::Result<std::string> DemoChat::send_last(int peer) {
  if (!last_call_) return crdt::Error("there is no request to repeat");
  const auto answer = route_.send(peer, *last_call_);
  if (!answer) return crdt::Error(answer.error().message + " (Slack would show a failure)");
  if (on_answer_) on_answer_(*answer);
  if (answer->status == 200) return answer->body;
  return crdt::Error(name_of(peer) + " answered " + std::to_string(answer->status) +
                     " (Slack would show a failure)");
}

}  // namespace node::cli
