#include "node/demo/browser/actions.h"

#include <sodium.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <variant>

#include "node/demo/browser/state.h"
#include "node/demo/language/people.h"
#include "node/os/clock.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/utf8.h"
#include "slack/workspace/persona/input/emoji.h"

namespace node::cli {
namespace {

constexpr std::size_t kTypedCharsMax = 4000;  // The limit of Slack's composer.

template <class Value>
crdt::Result<void> without_value(const crdt::Result<Value>& result) {
  if (!result) return result.error();
  return {};
}

std::optional<std::string> decode_upload(const std::string& base64) {
  std::string bytes(base64.size(), '\0');
  std::size_t size = 0;
  if (sodium_base642bin(reinterpret_cast<unsigned char*>(bytes.data()), bytes.size(), base64.data(),
                        base64.size(), nullptr, &size, nullptr,
                        sodium_base64_VARIANT_ORIGINAL) != 0) {
    return std::nullopt;
  }
  bytes.resize(size);
  return bytes;
}

}  // namespace

crdt::Result<std::string> PageActions::perform(std::string_view action, const Json& request) {
  using Method = Done (PageActions::*)(const ChatActor&, const Json&);
  static constexpr std::pair<std::string_view, Method> kActions[] = {
      {"type", &PageActions::type},
      {"press", &PageActions::press},
      {"message", &PageActions::use_message},
      {"submit", &PageActions::submit},
      {"close", &PageActions::close_modal},
      {"home", &PageActions::open_home},
      {"status", &PageActions::set_status},
      {"connect", &PageActions::connect},
      {"acknowledge", &PageActions::acknowledge}};
  if (action == "control") return control(request);
  for (const auto& [name, method] : kActions) {
    if (name != action) continue;
    const auto actor = actor_of(request);
    if (!actor) return actor.error();
    if (const Done done = (this->*method)(*actor, request); !done) return done.error();
    return {};
  }
  return crdt::Error("the demo has no such action");
}

crdt::Result<ChatActor> PageActions::actor_of(const Json& request) {
  const std::int64_t peer = slack::number_at(request, "peer").value_or(0);
  if (peer < 1 || peer > world_.cluster.size()) return crdt::Error("there is no such peer");
  ChatActor actor{slack::string_at(request, "user"), slack::string_at(request, "channel"),
                  static_cast<int>(peer)};
  if (!demo_names().contains(actor.user)) return crdt::Error("there is no such user");
  bool found = false;
  world_.slack.with([&](DemoSlack::Workspace& workspace) {
    found = can_open_channel(workspace, actor.user, actor.channel);
    if (found) workspace.directory().at(actor.channel).members.insert(actor.user);
  });
  if (!found) return crdt::Error("there is no such channel");
  return actor;
}

crdt::Result<std::string> PageActions::control(const Json& request) {
  DemoControls& controls = world_.session.controls();
  auto line = parse_demo_line(slack::string_at(request, "line"), controls.situation());
  if (!line) return line.error();
  if (!is_line<AlertLine, CutLine, HealLine, PeerLine, OutageLine>(*line))
    return crdt::Error("this line works only at the prompt");
  controls.choose_peer(*line);
  auto report = controls.perform(*line);
  const auto* alert = std::get_if<AlertLine>(&*line);
  return report && alert != nullptr ? world_.session.alerts().perform(*alert) : report;
}

PageActions::Done PageActions::type(const ChatActor& actor, const Json& request) {
  const std::string text(slack::trim(slack::string_at(request, "text")));
  if (text.empty()) return crdt::Error("the message is empty");
  if (slack::utf8_length(text) > kTypedCharsMax) {
    return crdt::Error("a message has at most " + std::to_string(kTypedCharsMax) + " characters");
  }
  return text.starts_with('/') ? without_value(chat_.command(actor, text))
                               : without_value(chat_.say(actor, text));
}

// The place is "modal", "home" or the ts of a message.
PageActions::Done PageActions::press(const ChatActor& actor, const Json& request) {
  const std::string place = slack::string_at(request, "place");
  const std::string button = slack::string_at(request, "button");
  return chat_.interact(actor.peer, [&](DemoSlack::Workspace& workspace) {
    slack::fake::Client& client = workspace.client();
    const crdt::WallTime now = read_clock().wall;
    if (place == "modal") return client.press_in_modal(now, actor.user, button);
    if (place == "home") return client.press_in_home(now, actor.user, button);
    return client.press_in_channel(now, actor.user, button, actor.channel, place);
  });
}

// Runs a message shortcut by its callback id, or pins the message if there is none.
PageActions::Done PageActions::use_message(const ChatActor& actor, const Json& request) {
  const std::string ts = slack::string_at(request, "ts");
  const std::string shortcut = slack::string_at(request, "shortcut");
  // The app cannot delete a user's message, so it still exists below.
  const bool exists = std::ranges::any_of(world_.slack.messages(actor.channel), [&](auto& message) {
    return message.ts == ts && message.user != slack::fake::kBotUserId;
  });
  if (!exists) return crdt::Error("there is no such message from a user");
  if (shortcut.empty()) {
    return without_value(chat_.send_events_of(actor.peer, [&](DemoSlack::Workspace& workspace) {
      workspace.people().pin(read_clock().wall, actor.channel, actor.user, ts);
    }));
  }
  return chat_.interact(actor.peer, [&](DemoSlack::Workspace& workspace) {
    return crdt::Result<std::string>(workspace.client().message_shortcut(
        read_clock().wall, actor.user, shortcut, actor.channel, ts));
  });
}

// Both members map a block_id to a string. A file is in base64, or names a sample photo.
PageActions::Done PageActions::submit(const ChatActor& actor, const Json& request) {
  const Json& values = slack::child(request, "values");
  const Json& files = slack::child(request, "files");
  slack::fake::ModalInput input;
  for (const auto& item : values.items()) input[item.key()] = slack::string_at(values, item.key());
  for (const auto& item : files.items()) {
    const std::string text = slack::string_at(files, item.key());
    const auto bytes = decode_upload(text);
    input[item.key()] = bytes ? *bytes : world_.session.personas().photo_or_text(text);
  }
  return chat_.submit(actor, input);
}

PageActions::Done PageActions::close_modal(const ChatActor& actor, const Json&) {
  Done closed;
  // An empty response closes the top view, and shows the one below it.
  world_.slack.with(
      [&](DemoSlack::Workspace& workspace) { closed = workspace.views().respond(actor.user, ""); });
  return closed;
}

PageActions::Done PageActions::open_home(const ChatActor& actor, const Json&) {
  return without_value(chat_.send_events_of(actor.peer, [&](DemoSlack::Workspace& workspace) {
    workspace.people().open_home(read_clock().wall, actor.user);
  }));
}

PageActions::Done PageActions::set_status(const ChatActor& actor, const Json& request) {
  std::string emoji = slack::string_at(request, "emoji");
  if (!emoji.empty()) {
    const auto parsed = slack::persona::parse_emoji(emoji);
    if (!parsed) return parsed.error();
    emoji = *parsed;
  }
  return without_value(chat_.send_events_of(actor.peer, [&](DemoSlack::Workspace& workspace) {
    workspace.users().set_status(read_clock().wall, actor.user, emoji);
  }));
}

PageActions::Done PageActions::connect(const ChatActor& actor, const Json&) {
  if (auto up = world_.backend.require_slack(); !up) return up;
  if (!world_.cluster[actor.peer].running()) return crdt::Error(name_of(actor.peer) + " is down");
  const std::uint16_t port = world_.cluster[actor.peer].slack_port();
  return DemoSlack::consent(actor.user, {port, port});
}

PageActions::Done PageActions::acknowledge(const ChatActor& actor, const Json& request) {
  const auto pushes = world_.phone.pushes();
  const auto push =
      std::ranges::find(pushes, slack::string_at(request, "id"), &DemoPhone::Push::id);
  const std::size_t path =
      push == pushes.end() ? std::string::npos : push->action_url.find("/paging/");
  if (path == std::string::npos) return crdt::Error("this page has ended");
  if (!world_.cluster[actor.peer].running()) return crdt::Error(name_of(actor.peer) + " is down");
  const auto answer =
      world_.cluster[actor.peer].send({"POST", push->action_url.substr(path), {}, ""});
  if (!answer) return answer.error();
  if (answer->status != 200)
    return crdt::Error(name_of(actor.peer) + " refused the acknowledgement");
  world_.phone.dismiss(push->id);
  return {};
}

}  // namespace node::cli
