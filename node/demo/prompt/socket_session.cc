#include "node/demo/prompt/socket_session.h"

#include <algorithm>
#include <array>
#include <sstream>
#include <utility>
#include <variant>

#include "node/core/display_text.h"
#include "node/os/clock.h"

namespace node::cli {
namespace {

// Slack waits three seconds. A busy machine must not fail a script.
constexpr std::chrono::seconds kSocketAckWithin{30};
// After this, an unchanged profile is shown as it is.
constexpr std::chrono::seconds kProfileChangeWithin{3};
constexpr std::chrono::milliseconds kSocketPollEvery{5};

crdt::Error no_socket_peer() {
  return crdt::Error("no peer is connected; start one with muster serve, and type peers to check");
}

ChatRoute route_over_socket(DemoSlack& slack, const Pause& pause) {
  const auto require_running = [&slack](int) -> crdt::Result<void> {
    if (slack.socket_connections() > 0) return {};
    return no_socket_peer();
  };
  const auto send = [&slack, pause](int, const HttpCall& call) -> crdt::Result<HttpAnswer> {
    const std::string envelope = slack.send_over_socket(call.body);
    if (envelope.empty()) return no_socket_peer();
    const auto deadline = read_clock().steady + kSocketAckWithin;
    while (read_clock().steady < deadline) {
      if (const auto response = slack.socket_response(envelope)) {
        return HttpAnswer{200, {}, *response};
      }
      if (!pause(kSocketPollEvery)) return crdt::Error("interrupted");
    }
    return crdt::Error("the peer did not acknowledge the request");
  };
  return {require_running, send, "unused"};  // Socket Mode has no signatures.
}

// Translates a line into the demo's language, which names a peer.
crdt::Result<DemoLine> parse_socket_line(std::string_view text) {
  constexpr std::array<std::string_view, 6> kSentVerbs{"connect", "submit", "press",
                                                       "say",     "pin",    "status"};
  constexpr std::string_view kPeer = "1> ";
  std::istringstream words{std::string(text)};
  std::string user;
  std::string verb;
  std::string rest;
  words >> verb;
  if (verb.starts_with('@')) {
    user = std::exchange(verb, "");
    words >> verb;
  }
  std::getline(words, rest);
  if (verb == "peers") return DemoLine(StatusLine{});
  const bool sent = verb.starts_with('/') || std::ranges::count(kSentVerbs, verb) > 0;
  auto line =
      parse_demo_line(sent ? user + " " + std::string(kPeer) + verb + rest : std::string(text), 1);
  if (line) return line;
  std::string message = line.error().message;
  for (std::size_t at = message.find(kPeer); at != std::string::npos; at = message.find(kPeer)) {
    message.erase(at, kPeer.size());
  }
  return crdt::Error(message);
}

// Finds the consent link in the JSON of a message's blocks. It must lead to this machine.
crdt::Result<ConsentRoute> consent_route_in(const std::string& blocks) {
  const std::size_t path = blocks.find(kInstallLink);
  const std::size_t start = blocks.rfind("http", path);
  if (path == std::string::npos || start == std::string::npos) {
    return crdt::Error("the reply has no consent link; run muster setup --personas on each peer");
  }
  const auto url = parse_url(blocks.substr(start, path - start));
  if (!url || (url->host != "127.0.0.1" && url->host != "localhost")) {
    return crdt::Error(
        "the consent link does not start with http://127.0.0.1; open it in a browser");
  }
  return ConsentRoute{url->port, url->port};
}

}  // namespace

SocketSession::SocketSession(DemoSlack& slack, const DemoProfiles& profiles, std::ostream& out,
                             bool colours, const Pause& pause)
    : chat_(route_over_socket(slack, pause), slack, profiles, out, colours, pause, false),
      slack_(slack),
      profiles_(profiles) {}

crdt::Result<void> SocketSession::perform(std::string_view text) {
  const auto line = parse_socket_line(text);
  if (!line) return line.error();
  chat_.begin_line(*line);
  const auto dispatch = [this](const auto& one) {
    if constexpr (requires { chat_.perform(one); }) {
      return chat_.perform(one);
    } else {
      return perform_one(one);
    }
  };
  return std::visit(dispatch, *line);
}

crdt::Result<void> SocketSession::perform_one(const StatusLine&) {
  chat_.answers().watch([this](const TextStyle&) {
    return plural(slack_.socket_connections(), "peer") + " connected";
  });
  return {};
}

crdt::Result<void> SocketSession::perform_one(const HelpLine&) {
  chat_.answers().print_plain(help());
  return {};
}

crdt::Result<void> SocketSession::perform_one(const EmojiLine& line) {
  const std::string user = line.user.value_or(chat_.user());
  const std::string before = profiles_.draw_profile(user);
  const slack::fake::SlackUser old = slack_.profile(user_id_of(user));
  const auto sent = chat_.client().send_events_of(line.peer, [&](DemoSlack::Workspace& workspace) {
    workspace.users().set_status(read_clock().wall, old.id, line.emoji);
  });
  if (!sent) return sent.error();
  chat_.answers().print("before  " + before);
  const auto deadline = read_clock().steady + kProfileChangeWithin;
  while (slack_.profile(old.id).name == old.name && read_clock().steady < deadline) {
    if (!chat_.pause()(kSocketPollEvery)) return crdt::Error("interrupted");
  }
  chat_.answers().watch(
      [this, user](const TextStyle&) { return "after   " + profiles_.draw_profile(user); });
  return {};
}

crdt::Result<void> SocketSession::perform_one(const ConnectLine& line) {
  const std::string user = line.user.value_or(chat_.user());
  const std::string id = chat_.enter_channel(line).user;
  const ChatSession::Messages before = chat_.visible_messages(id);
  if (auto typed = chat_.perform(SlackLine{{line}, "/persona", "connect"}); !typed) return typed;
  std::string blocks;
  for (const auto& message : chat_.changed_messages(id, before)) blocks += message.blocks;
  const auto route = consent_route_in(blocks);
  if (!route) return route.error();
  if (auto allowed = DemoSlack::consent(id, *route); !allowed) return allowed;
  chat_.answers().print_remark(user + " followed the consent link and pressed Allow");
  return {};
}

std::string_view SocketSession::help() {
  return R"(  /ir declare DB down    Send a slash command to one of the connected peers
  @bob /ir list          Send it as another user: ann, bob, dana or lee
  as bob                 Type as bob from now on
  press LABEL            Press a button
  submit FIELD=VALUE     Fill in the open form, as in submit emoji=:pizza: name=ann at lunch
  say TEXT, pin [TEXT]   Post or pin a message
  channel [#NAME]        Show the current channel, or switch to another
  channels, dm [USER]    List the channels, or show direct messages
  connect                Follow the consent link, which lets Muster change your profile
  status EMOJI|clear     Set or clear your status
  profile [USER]         Show a user's name, photo and status
  peers                  Count the connected peers
  expect TEXT            Fail unless the last output contains TEXT, or does so within a minute
  sleep SECONDS, help, quit)";
}

}  // namespace node::cli
