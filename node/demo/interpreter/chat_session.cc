#include "node/demo/interpreter/chat_session.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "node/cli/common/blocks_text.h"
#include "node/demo/interpreter/fake_slack_text.h"

namespace node::cli {
namespace {

using slack::fake::ChannelMessage;
using slack::fake::Directory;

// After this, a changed board counts as the result of an action that got no reply.
constexpr std::chrono::seconds kDemoReplyWithin{1};

}  // namespace

ChatSession::ChatSession(ChatBackend& backend, const DemoProfiles& profiles,
                         const OutputOptions& output)
    : backend_(backend),
      profiles_(profiles),
      client_(backend, profiles.cast(), [this](const HttpReply& answer) { print_answer(answer); }),
      answers_(backend, profiles.cast(), output) {}

void ChatSession::begin_line(const DemoLine& line) {
  if (!is_line<ExpectLine, BlankLine>(line)) answers_.stop_watching();
}

std::string ChatSession::prompt() const { return user_ + " #" + channel_ + ": "; }

void ChatSession::print_answer(const HttpReply& answer) {
  if (answer.status == 200 && answer.body.empty()) return answers_.forget_answer();
  answers_.answer([&](const TextStyle& style) { return draw_body(answer.body, style); });
}

crdt::Result<void> ChatSession::perform(const AgainLine& line) { return client_.again(line.peer); }

crdt::Result<void> ChatSession::perform(const QuitLine&) {
  quit_ = true;
  return {};
}

crdt::Result<void> ChatSession::perform(const SleepLine& line) {
  if (backend_.pause(line.time)) return {};
  return crdt::Error("interrupted");
}

crdt::Result<void> ChatSession::perform(const AsLine& line) {
  user_ = line.user;
  answers_.print_remark("now typing as " + user_ + " (" + profiles_.id_of(user_) + ")");
  return {};
}

crdt::Result<void> ChatSession::perform(const ExpectLine& line) {
  return answers_.expect(line.text, line.wanted);
}

ChatActor ChatSession::enter_channel(const AddressedLine& line) {
  ChatActor actor{profiles_.id_of(line.user.value_or(user_)), "", line.peer};
  backend_.with_slack([&](ChatBackend::Workspace& workspace) {
    actor.channel = demo_channel_id(workspace, channel_);
    workspace.directory().at(actor.channel).name = channel_;
    workspace.directory().at(actor.channel).members.insert(actor.user);
    workspace.views().close(actor.user);
  });
  return actor;
}

ChatSession::Messages ChatSession::visible_messages(const std::string& user) const {
  Messages all;
  backend_.with_slack([&](ChatBackend::Workspace& workspace) {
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
    return one.user != slack::fake::kBotUserId || std::ranges::contains(before, one);
  });
  return changed;
}

// A peer shows a reply or a modal with a call to Slack, which can arrive after its response.
crdt::Result<void> ChatSession::await_result(int peer, const std::string& user,
                                             const Messages& before) {
  const auto start = backend_.now().steady;
  for (;;) {
    if (!modal_of(user).is_null()) {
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
    const auto waited = backend_.now().steady - start;
    if (waited >= (changed ? kDemoReplyWithin : slack::fake::Views::kTriggerLifetime)) break;
    if (!backend_.pause(std::chrono::milliseconds(20))) return crdt::Error("interrupted");
  }
  answers_.watch_messages([this, user, before](const TextStyle& style) {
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
  const auto sent = client_.interact(line.peer, [&](ChatBackend::Workspace& workspace) {
    crdt::Result<std::string> body = crdt::Error("no message shows the button " + line.label);
    for (const ChannelMessage& message : before) {
      if (message.ts != last_reply_ts_ && printed_replies_.contains(message.ts)) continue;
      for (const std::string& where : {actor.channel, Directory::direct_channel(actor.user)}) {
        body = workspace.client().press_in_channel(backend_.now().wall, actor.user, line.label,
                                                   where, message.ts);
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
  for (const ChannelMessage& message : messages_in(actor.channel)) {
    const bool matches = message.text.contains(escape_typed(line.text, profiles_.cast()));
    if (matches && message.user != slack::fake::kBotUserId) ts = message.ts;
  }
  if (ts.empty())
    return crdt::Error("no message matches in #" + channel_ + "; try " + line_prefix(line.peer) +
                       "say TEXT");
  const auto events = client_.send_events_of(line.peer, [&](ChatBackend::Workspace& workspace) {
    workspace.people().pin(backend_.now().wall, actor.channel, actor.user, ts);
  });
  if (!events) return events.error();
  answers_.print_remark(*events == 0 ? "the message is already pinned" : "the message is pinned");
  return {};
}

crdt::Result<void> ChatSession::perform(const ChannelLine& line) {
  // The ts of the channel's first message, and its name.
  std::pair<std::string, std::string> newest{"", line.name};
  const auto has_match = [&] {
    backend_.with_slack([&](ChatBackend::Workspace& workspace) {
      for (const auto& [id, channel] : workspace.directory().all()) {
        if (channel.is_direct() || !channel.name.starts_with(line.name)) continue;
        if (const Messages& all = workspace.messages(id); !all.empty())
          newest = std::max(newest, {all.front().ts, channel.name});
      }
    });
    return !newest.first.empty();
  };
  if (line.is_prefix) {
    const auto found = backend_.await(has_match, PromptOutput::kExpectWithin);
    if (!found) return found.error();
    if (!*found) return crdt::Error("no channel's name starts with " + line.name);
  }
  channel_ = newest.second;
  std::string id;
  backend_.with_slack(
      [&](ChatBackend::Workspace& workspace) { id = demo_channel_id(workspace, channel_); });
  answers_.print_remark("switched to #" + channel_ + " (" + id + ")");
  return {};
}

crdt::Result<void> ChatSession::perform(const ChannelsLine&) {
  answers_.watch_messages([this](const TextStyle&) {
    std::string out;
    backend_.with_slack([&](ChatBackend::Workspace& workspace) {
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
  answers_.watch_messages([this](const TextStyle& style) {
    Messages all;
    backend_.with_slack([&](ChatBackend::Workspace& workspace) {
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
  answers_.watch_messages([this, user = line.user.value_or(user_)](const TextStyle& style) {
    return draw_channel_messages(messages_in(Directory::direct_channel(profiles_.id_of(user))),
                                 style, user + " has no direct messages");
  });
  return {};
}

crdt::Result<void> ChatSession::perform(const ProfileLine& line) {
  answers_.watch_messages([this, user = line.user.value_or(user_)](const TextStyle&) {
    return profiles_.draw_profile(user);
  });
  return {};
}

crdt::Result<void> ChatSession::perform(const SubmitLine& line) {
  const std::string user = profiles_.id_of(line.user.value_or(user_));
  slack::fake::ModalInput input;
  for (const auto& [field, text] : line.fields) input[field] = profiles_.photo_or_text(text);
  if (auto submitted = client_.submit({user, "", line.peer}, input); !submitted) return submitted;
  watch_modal(user);
  return {};
}

ChatSession::Messages ChatSession::messages_in(const std::string& channel) const {
  Messages all;
  backend_.with_slack(
      [&](ChatBackend::Workspace& workspace) { all = workspace.messages(channel); });
  return all;
}

nlohmann::json ChatSession::modal_of(const std::string& user) const {
  nlohmann::json view;
  backend_.with_slack(
      [&](ChatBackend::Workspace& workspace) { view = workspace.views().top(user); });
  return view;
}

void ChatSession::watch_modal(const std::string& user) {
  answers_.watch(
      [this, user](const TextStyle& style) { return draw_modal(modal_of(user), style); });
}

}  // namespace node::cli
