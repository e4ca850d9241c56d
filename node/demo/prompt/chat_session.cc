#include "node/demo/prompt/chat_session.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "node/cli/common/blocks_text.h"
#include "node/demo/harness/fake_slack_text.h"
#include "node/os/clock.h"

namespace node::cli {
namespace {

using slack::fake::ChannelMessage;
using slack::fake::Directory;

// After this, a changed board counts as the result of an action that got no reply.
constexpr std::chrono::seconds kDemoReplyWithin{1};

}  // namespace

ChatSession::ChatSession(ChatRoute route, DemoSlack& slack, const DemoProfiles& profiles,
                         std::ostream& out, bool colours, Pause pause, bool numbers_peers)
    : slack_(slack),
      profiles_(profiles),
      client_(std::move(route), slack, [this](const HttpAnswer& answer) { print_answer(answer); }),
      answers_(out, colours),
      pause_(std::move(pause)),
      numbers_peers_(numbers_peers) {}

void ChatSession::begin_line(const DemoLine& line) {
  const bool keeps =
      std::holds_alternative<ExpectLine>(line) || std::holds_alternative<BlankLine>(line);
  if (!keeps) answers_.stop_watching();
}

std::string ChatSession::prompt() const { return user_ + " #" + channel_ + ": "; }

void ChatSession::print_answer(const HttpAnswer& answer) {
  if (answer.status == 200 && answer.body.empty()) return answers_.forget_answer();
  answers_.answer([&](const TextStyle& style) { return draw_body(answer.body, style); });
}

crdt::Result<void> ChatSession::perform(const AgainLine& line) { return client_.again(line.peer); }

crdt::Result<void> ChatSession::perform(const QuitLine&) {
  quit_ = true;
  return {};
}

crdt::Result<void> ChatSession::perform(const SleepLine& line) {
  if (pause_(line.time)) return {};
  return crdt::Error("interrupted");
}

crdt::Result<void> ChatSession::perform(const AsLine& line) {
  user_ = line.user;
  answers_.print_remark("now typing as " + user_ + " (" + user_id_of(user_) + ")");
  return {};
}

crdt::Result<void> ChatSession::perform(const ExpectLine& line) {
  return answers_.expect(line.text, line.wanted, pause_);
}

ChatActor ChatSession::enter_channel(const AddressedLine& line) {
  ChatActor actor{user_id_of(line.user.value_or(user_)), "", line.peer};
  slack_.with([&](DemoSlack::Workspace& workspace) {
    actor.channel = demo_channel_id(workspace, channel_);
    workspace.directory().at(actor.channel).name = channel_;
    workspace.directory().at(actor.channel).members.insert(actor.user);
    workspace.views().close(actor.user);
  });
  return actor;
}

ChatSession::Messages ChatSession::visible_messages(const std::string& user) const {
  Messages all;
  slack_.with([&](DemoSlack::Workspace& workspace) {
    all = workspace.messages(demo_channel_id(workspace, channel_));
    const Messages& direct = workspace.direct_messages(user);
    all.insert(all.end(), direct.begin(), direct.end());
  });
  std::erase_if(all, [&](const auto& one) { return !one.seen_by.empty() && one.seen_by != user; });
  return all;
}

ChatSession::Messages ChatSession::changed_messages(const std::string& user,
                                                    const Messages& before) const {
  Messages changed = visible_messages(user);
  std::erase_if(changed, [&](const ChannelMessage& one) {
    return one.user != slack::fake::kBotUserId || std::ranges::count(before, one) > 0;
  });
  return changed;
}

// A peer shows a reply or a modal with a call to Slack, which can arrive after its response.
crdt::Result<void> ChatSession::await_result(int peer, const std::string& user,
                                             const Messages& before) {
  const auto start = read_clock().steady;
  for (;;) {
    if (!slack_.modal(user).is_null()) {
      watch_modal(user);
      answers_.print_remark("fill it in with " + line_prefix(peer) + "submit FIELD=VALUE ...");
      return {};
    }
    Messages replies = changed_messages(user, before);
    const bool changed = !replies.empty();
    std::erase_if(replies, [](const ChannelMessage& one) { return one.seen_by.empty(); });
    if (!replies.empty()) {
      for (const ChannelMessage& reply : replies) printed_replies_.insert(reply.ts);
      last_reply_ts_ = replies.back().ts;
      answers_.answer(
          [&](const TextStyle& style) { return draw_channel_messages(replies, style, ""); });
      return {};
    }
    const auto waited = read_clock().steady - start;
    if (waited >= (changed ? kDemoReplyWithin : slack::fake::Views::kTriggerLifetime)) break;
    if (!pause_(std::chrono::milliseconds(5))) return crdt::Error("interrupted");
  }
  answers_.watch([this, user, before](const TextStyle& style) {
    return draw_channel_messages(changed_messages(user, before), style, "nothing has changed yet");
  });
  return {};
}

crdt::Result<void> ChatSession::perform(const SlackLine& line) {
  const ChatActor actor = enter_channel(line);
  const Messages before = visible_messages(actor.user);
  const auto ts = client_.command(actor, line.command + " " + line.text);
  if (!ts) return ts.error();
  if (ts->empty()) return await_result(line.peer, actor.user, before);
  last_reply_ts_ = *ts;
  printed_replies_.insert(*ts);
  return {};
}

crdt::Result<void> ChatSession::perform(const PressLine& line) {
  const ChatActor actor = enter_channel(line);
  Messages before = visible_messages(actor.user);
  // The last reply comes first, then other messages from the newest. Earlier replies are skipped.
  std::ranges::sort(before, std::greater(), [&](const ChannelMessage& one) {
    return std::pair(one.ts == last_reply_ts_, one.ts);
  });
  const auto sent = client_.interact(line.peer, [&](DemoSlack::Workspace& workspace) {
    crdt::Result<std::string> body = crdt::Error("no message shows the button " + line.label);
    for (const ChannelMessage& message : before) {
      if (message.ts != last_reply_ts_ && printed_replies_.contains(message.ts)) continue;
      for (const std::string& where : {actor.channel, Directory::direct_channel(actor.user)}) {
        body = workspace.client().press_in_channel(read_clock().wall, actor.user, line.label, where,
                                                   message.ts);
        if (body) return body;
      }
    }
    return body;
  });
  return sent ? await_result(line.peer, actor.user, before) : sent;
}

crdt::Result<void> ChatSession::perform(const SayLine& line) {
  const ChatActor actor = enter_channel(line);
  const Messages before = visible_messages(actor.user);
  const auto events = client_.say(actor, line.text);
  if (!events) return events.error();
  if (*events > 1) return await_result(line.peer, actor.user, before);  // One is app_mention.
  answers_.print_remark("posted in #" + channel_);
  return {};
}

crdt::Result<void> ChatSession::perform(const PinLine& line) {
  const ChatActor actor = enter_channel(line);
  std::string ts;
  for (const ChannelMessage& message : slack_.messages(actor.channel)) {
    const bool matches = message.text.find(escape_typed(line.text)) != std::string::npos;
    if (matches && message.user != slack::fake::kBotUserId) ts = message.ts;
  }
  if (ts.empty())
    return crdt::Error("no message matches in #" + channel_ + "; try " + line_prefix(line.peer) +
                       "say TEXT");
  const auto events = client_.send_events_of(line.peer, [&](DemoSlack::Workspace& workspace) {
    workspace.people().pin(read_clock().wall, actor.channel, actor.user, ts);
  });
  if (!events) return events.error();
  answers_.print_remark(*events == 0 ? "the message is already pinned" : "the message is pinned");
  return {};
}

crdt::Result<void> ChatSession::perform(const ChannelLine& line) {
  channel_ = line.name;
  std::string id;
  slack_.with([&](DemoSlack::Workspace& workspace) { id = demo_channel_id(workspace, channel_); });
  answers_.print_remark("switched to #" + channel_ + " (" + id + ")");
  return {};
}

crdt::Result<void> ChatSession::perform(const ChannelsLine&) {
  answers_.watch([this](const TextStyle&) {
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

crdt::Result<void> ChatSession::perform(const ShowChannelLine&) {
  answers_.watch([this](const TextStyle& style) {
    Messages all;
    slack_.with([&](DemoSlack::Workspace& workspace) {
      all = workspace.messages(demo_channel_id(workspace, channel_));
    });
    std::erase_if(all, [&](const auto& one) { return printed_replies_.contains(one.ts); });
    return draw_channel_messages(all, style,
                                 "there are no messages in #" + channel_ +
                                     "; a board appears a few seconds after the first task");
  });
  return {};
}

crdt::Result<void> ChatSession::perform(const DirectLine& line) {
  answers_.watch([this, user = line.user.value_or(user_)](const TextStyle& style) {
    return draw_channel_messages(slack_.messages(Directory::direct_channel(user_id_of(user))),
                                 style, user + " has no direct messages");
  });
  return {};
}

crdt::Result<void> ChatSession::perform(const ProfileLine& line) {
  answers_.watch([this, user = line.user.value_or(user_)](const TextStyle&) {
    return profiles_.draw_profile(user);
  });
  return {};
}

crdt::Result<void> ChatSession::perform(const SubmitLine& line) {
  const std::string user = user_id_of(line.user.value_or(user_));
  slack::fake::ModalInput input;
  for (const auto& [field, text] : line.fields) input[field] = profiles_.photo_or_text(text);
  if (auto submitted = client_.submit({user, "", line.peer}, input); !submitted) return submitted;
  watch_modal(user);
  return {};
}

void ChatSession::watch_modal(const std::string& user) {
  answers_.watch(
      [this, user](const TextStyle& style) { return draw_modal(slack_.modal(user), style); });
}

}  // namespace node::cli
