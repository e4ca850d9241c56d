// The lines of a DemoSession that concern channels, messages and buttons.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "node/cli/common/blocks_text.h"
#include "node/cli/demo/people.h"
#include "node/cli/demo/session.h"
#include "node/cli/harness/event_sender.h"
#include "node/os/clock.h"

namespace node::cli {
namespace {

using slack::fake::ChannelMessage;
using slack::fake::Directory;

// After this, a changed board counts as the result of an action that got no reply.
constexpr std::chrono::seconds kDemoReplyWithin{1};

// The first line names the author, and the reader of an ephemeral message.
std::string draw_channel_message(const ChannelMessage& message, const TextStyle& style) {
  nlohmann::json body{{"text", message.text}};
  if (!message.blocks.empty()) body["blocks"] = nlohmann::json::parse(message.blocks);
  const auto name = style.names.find(message.user);
  std::string out = name == style.names.end() ? "Muster" : name->second;
  if (message.pinned) out += ", pinned";
  if (!message.thread_ts.empty()) out += ", in a thread";
  if (!message.seen_by.empty()) {
    out += ", only to " + mrkdwn_to_text("<@" + message.seen_by + ">", style);
  }
  out = paint(style, "1", out) + "\n" + draw_message(body, style);
  for (const slack::fake::SharedFile& file : message.files) {
    const nlohmann::json text{{"type", "markdown"}, {"text", file.name + ":\n" + file.bytes}};
    out.append("\n").append(draw_message({{"blocks", nlohmann::json::array({text})}}, style));
  }
  return out;
}

std::string draw_channel_messages(const std::vector<ChannelMessage>& messages,
                                  const TextStyle& style, std::string_view if_none) {
  std::string out;
  for (const ChannelMessage& message : messages) {
    out.append(out.empty() ? "" : "\n\n").append(draw_channel_message(message, style));
  }
  return out.empty() ? std::string(if_none) : out;
}

// A channel that the app created has an id from Slack. All other ids follow from the name.
std::string demo_channel_id(DemoSlack::Workspace& workspace, const std::string& name) {
  const slack::fake::SlackChannel* known = workspace.directory().named(name);
  return known != nullptr ? known->id : channel_id_of(name);
}

}  // namespace

std::string DemoSession::enter_channel(const std::string& user) {
  std::string id;
  slack_.with([&](DemoSlack::Workspace& workspace) {
    id = demo_channel_id(workspace, channel_);
    workspace.directory().at(id).name = channel_;
    workspace.directory().at(id).members.insert(user);
    workspace.views().close(user);
  });
  return id;
}

DemoSession::Messages DemoSession::visible_messages(const std::string& user) const {
  Messages all;
  slack_.with([&](DemoSlack::Workspace& workspace) {
    all = workspace.messages(demo_channel_id(workspace, channel_));
    const Messages& direct = workspace.direct_messages(user);
    all.insert(all.end(), direct.begin(), direct.end());
  });
  std::erase_if(all, [&](const auto& one) { return !one.seen_by.empty() && one.seen_by != user; });
  return all;
}

DemoSession::Messages DemoSession::changed_messages(const std::string& user,
                                                    const Messages& before) const {
  Messages changed = visible_messages(user);
  std::erase_if(changed, [&](const ChannelMessage& one) {
    return one.user != slack::fake::kBotUserId || std::ranges::count(before, one) > 0;
  });
  return changed;
}

// A peer shows a reply or a modal with a call to Slack, which can arrive after its response.
crdt::Result<void> DemoSession::await_result(int peer, const std::string& user,
                                             const Messages& before) {
  const auto start = read_clock().steady;
  for (;;) {
    if (!slack_.modal(user).is_null()) return show_modal(peer, user);
    Messages replies = changed_messages(user, before);
    const bool changed = !replies.empty();
    std::erase_if(replies, [](const ChannelMessage& one) { return one.seen_by.empty(); });
    if (!replies.empty()) {
      for (const ChannelMessage& reply : replies) printed_replies_.insert(reply.ts);
      last_reply_ts_ = replies.back().ts;
      last_answer_ = draw_channel_messages(replies, plain_, "");
      print(draw_channel_messages(replies, style_, ""));
      return {};
    }
    const auto waited = read_clock().steady - start;
    if (waited >= (changed ? kDemoReplyWithin : slack::fake::Views::kTriggerLifetime)) break;
    if (!pause_(std::chrono::milliseconds(5))) return crdt::Error("interrupted");
  }
  watch([this, user, before](const TextStyle& style) {
    return draw_channel_messages(changed_messages(user, before), style, "nothing has changed yet");
  });
  return {};
}

crdt::Result<void> DemoSession::perform_one(const SlackLine& line) {
  const std::string user = user_id_of(line.user.value_or(user_));
  const std::string channel = enter_channel(user);
  const Messages before = visible_messages(user);
  slack_.with([&](DemoSlack::Workspace& workspace) {
    const std::string typed = line.command + " " + escape_typed(line.text);
    last_call_ = signed_body(workspace.client().command(read_clock().wall, user, typed, channel),
                             cluster_.signing_secret());
  });
  const auto body = send(line.peer, *last_call_);
  if (!body) return body.error();
  if (body->empty()) return await_result(line.peer, user, before);
  crdt::Result<std::string> ts;
  slack_.with([&](DemoSlack::Workspace& workspace) {
    ts = workspace.responses().show_reply(read_clock().wall, user, channel, *body);
  });
  if (!ts) return ts.error();
  last_reply_ts_ = *ts;
  printed_replies_.insert(*ts);
  return {};
}

crdt::Result<void> DemoSession::perform_one(const PressLine& line) {
  const std::string user = user_id_of(line.user.value_or(user_));
  const std::string channel = enter_channel(user);
  Messages before = visible_messages(user);
  // The last reply comes first, then other messages from the newest. Earlier replies are skipped.
  std::ranges::sort(before, std::greater(), [&](const ChannelMessage& one) {
    return std::pair(one.ts == last_reply_ts_, one.ts);
  });
  crdt::Result<std::string> body = crdt::Error("no message shows the button " + line.label);
  slack_.with([&](DemoSlack::Workspace& workspace) {
    for (const ChannelMessage& message : before) {
      if (message.ts != last_reply_ts_ && printed_replies_.contains(message.ts)) continue;
      for (const std::string& where : {channel, Directory::direct_channel(user)}) {
        body = workspace.client().press_in_channel(read_clock().wall, user, line.label, where,
                                                   message.ts);
        if (body) return;
      }
    }
  });
  if (!body) return body.error();
  last_call_ = signed_body(*body, cluster_.signing_secret());
  if (const auto sent = send(line.peer, *last_call_); !sent) return sent.error();
  return await_result(line.peer, user, before);
}

crdt::Result<std::size_t> DemoSession::send_events_of(
    int peer, const std::function<void(DemoSlack::Workspace&)>& action) {
  if (!cluster_.running(peer)) return crdt::Error(name_of(peer) + " is down");
  std::vector<slack::fake::OutgoingEvent> events;
  slack_.with([&](DemoSlack::Workspace& workspace) {
    action(workspace);
    events = workspace.events().take();
  });
  for (const slack::fake::OutgoingEvent& event : events) {
    last_call_ = signed_body(event.body, cluster_.signing_secret());
    if (const auto sent = send(peer, *last_call_); !sent) return sent.error();
  }
  return events.size();
}

crdt::Result<void> DemoSession::perform_one(const SayLine& line) {
  const std::string user = user_id_of(line.user.value_or(user_));
  const std::string channel = enter_channel(user);
  const Messages before = visible_messages(user);
  const auto events = send_events_of(line.peer, [&](DemoSlack::Workspace& workspace) {
    workspace.people().say(read_clock().wall, channel, user, escape_typed(line.text));
  });
  if (!events) return events.error();
  if (*events > 1) return await_result(line.peer, user, before);  // The second is app_mention.
  say("posted in #" + channel_);
  return {};
}

crdt::Result<void> DemoSession::perform_one(const PinLine& line) {
  const std::string user = user_id_of(line.user.value_or(user_));
  const std::string channel = enter_channel(user);
  std::string ts;
  for (const ChannelMessage& message : slack_.messages(channel)) {
    const bool matches = message.text.find(escape_typed(line.text)) != std::string::npos;
    if (matches && message.user != slack::fake::kBotUserId) ts = message.ts;
  }
  if (ts.empty()) return crdt::Error("no such message is in #" + channel_ + "; try 1> say TEXT");
  const auto events = send_events_of(line.peer, [&](DemoSlack::Workspace& workspace) {
    workspace.people().pin(read_clock().wall, channel, user, ts);
  });
  if (!events) return events.error();
  say(*events == 0 ? "the message is already pinned" : "the message is pinned");
  return {};
}

crdt::Result<void> DemoSession::perform_one(const ChannelLine& line) {
  channel_ = line.name;
  std::string id;
  slack_.with([&](DemoSlack::Workspace& workspace) { id = demo_channel_id(workspace, channel_); });
  say("in #" + channel_ + " (" + id + ") now");
  return {};
}

crdt::Result<void> DemoSession::perform_one(const ChannelsLine&) {
  watch([this](const TextStyle&) {
    std::string out;
    slack_.with([&](DemoSlack::Workspace& workspace) {
      for (const std::string& id : workspace.channels()) {
        const slack::fake::SlackChannel* channel = workspace.directory().find(id);
        if (channel == nullptr || channel->is_direct()) continue;
        out.append(out.empty() ? "#" : "\n#").append(channel->name).append("  ").append(id);
        if (channel->is_private) out += ", private";
      }
    });
    return out.empty() ? "no channel has a message yet" : out;
  });
  return {};
}

crdt::Result<void> DemoSession::perform_one(const LookLine&) {
  watch([this](const TextStyle& style) {
    Messages all;
    slack_.with([&](DemoSlack::Workspace& workspace) {
      all = workspace.messages(demo_channel_id(workspace, channel_));
    });
    std::erase_if(all, [&](const auto& one) { return printed_replies_.contains(one.ts); });
    return draw_channel_messages(all, style,
                                 "nothing is to be seen in #" + channel_ +
                                     ": a board appears a few seconds after the first task");
  });
  return {};
}

crdt::Result<void> DemoSession::perform_one(const DirectLine& line) {
  watch([this, user = line.user.value_or(user_)](const TextStyle& style) {
    return draw_channel_messages(slack_.messages(Directory::direct_channel(user_id_of(user))),
                                 style, user + " has no direct messages");
  });
  return {};
}

}  // namespace node::cli
