#include "node/demo/prompt/line.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <vector>

#include "crdt/base/parse_integer.h"
#include "node/demo/prompt/people.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/utf8.h"
#include "slack/workspace/persona/input/emoji.h"

namespace node::cli {
namespace {

using Words = std::vector<std::string_view>;

// A longer sleep is a typo.
constexpr std::chrono::milliseconds kSleepMax = std::chrono::minutes(10);
constexpr std::size_t kChannelNameMax = 80;  // Slack's limit.
constexpr std::size_t kDemoAlertNameMax = 200;

using slack::trim;

// Removes the first word from `text` and returns it.
std::string_view take_word(std::string_view& text) {
  const std::size_t end = text.find_first_of(" \t");
  const std::string_view word = text.substr(0, end);
  text = end == std::string_view::npos ? std::string_view() : trim(text.substr(end));
  return word;
}

Words words_of(std::string_view text) {
  Words words;
  for (text = trim(text); !text.empty();) words.push_back(take_word(text));
  return words;
}

std::string quoted(std::string_view text) { return "\"" + std::string(text) + "\""; }

crdt::Result<int> parse_peer(std::string_view text, int peers) {
  const auto peer = crdt::parse_integer<int>(text);
  if (!peer || *peer < 1 || *peer > peers) {
    return crdt::Error(quoted(text) + " is not a peer; use 1 to " + std::to_string(peers));
  }
  return *peer;
}

crdt::Result<std::pair<int, int>> parse_pair(const Words& words, int peers) {
  const auto a = parse_peer(words[0], peers);
  if (!a) return a.error();
  const auto b = parse_peer(words[1], peers);
  if (!b) return b.error();
  if (*a == *b) return crdt::Error("a peer has no link to itself");
  return std::pair(*a, *b);
}

crdt::Result<std::string> parse_user(std::string_view text) {
  if (text.starts_with('@')) text.remove_prefix(1);
  if (is_demo_user(text)) return std::string(text);
  std::string known;
  for (const std::string_view name : kDemoUsers)
    known.append(known.empty() ? "" : ", ").append(name);
  return crdt::Error("there is no " + quoted(text) + " here, only " + known);
}

crdt::Result<DemoLine> parse_status_emoji(const AddressedLine& to, std::string_view text) {
  if (text.empty())
    return crdt::Error("name an emoji, as in 1> status :palm_tree: or 1> status clear");
  if (text == "clear") return DemoLine(EmojiLine{to, ""});
  const auto emoji = slack::persona::parse_emoji(text);
  if (!emoji) return emoji.error();
  return DemoLine(EmojiLine{to, *emoji});
}

// A value ends before the next word that contains "=".
crdt::Result<DemoLine> parse_submission(const AddressedLine& to, std::string_view text) {
  SubmitLine line{to, {}};
  std::string field;
  for (const std::string_view word : words_of(text)) {
    if (const std::size_t equals = word.find('='); equals != std::string_view::npos) {
      field = word.substr(0, equals);
      line.fields[field] = word.substr(equals + 1);
    } else {
      line.fields[field].append(" ").append(word);
    }
    if (field.empty())
      return crdt::Error("name each field, as in 1> submit emoji=:pizza: name=ann");
  }
  return DemoLine(line);
}

// `to` is the text before the '>', and `rest` the text after it.
crdt::Result<DemoLine> parse_slack(std::string_view to, std::string_view rest, int peers) {
  AddressedLine line;
  Words words = words_of(to);
  if (words.size() == 2) {
    const auto user = parse_user(words[0]);
    if (!user) return user.error();
    line.user = *user;
    words.erase(words.begin());
  }
  if (words.size() != 1) return crdt::Error("write the peer before the >, as in 1> /ir list");
  const auto peer = parse_peer(words[0], peers);
  if (!peer) return peer.error();
  line.peer = *peer;
  if (rest == "connect") return DemoLine(ConnectLine{line});
  const std::string_view verb = take_word(rest);
  if (verb == "status") return parse_status_emoji(line, rest);
  if (verb == "submit") return parse_submission(line, rest);
  if (verb == "pin") return DemoLine(PinLine{line, std::string(rest)});
  if (verb == "press" && rest.empty()) return crdt::Error("name a button, as in 1> press Undo");
  if (verb == "press") return DemoLine(PressLine{line, std::string(rest)});
  if (verb == "say" && rest.empty()) return crdt::Error("add a text, as in 1> say @muster list");
  if (verb == "say") return DemoLine(SayLine{line, std::string(rest)});
  if (!verb.starts_with('/') || verb.size() < 2) {
    return crdt::Error("a Slack command starts with a slash, as in " + std::to_string(*peer) +
                       "> /ir list");
  }
  return DemoLine(SlackLine{line, std::string(verb), std::string(rest)});
}

crdt::Result<DemoLine> parse_sleep(std::string_view text) {
  double seconds = -1;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), seconds);
  const std::chrono::duration<double> time(seconds);
  if (error != std::errc{} || end != text.data() + text.size() || !(seconds >= 0) ||
      time > kSleepMax) {
    return crdt::Error("say how many seconds, 600 at most, as in sleep 2");
  }
  return DemoLine(SleepLine{std::chrono::duration_cast<std::chrono::milliseconds>(time)});
}

crdt::Result<DemoLine> parse_peer_word(std::string_view verb, const Words& rest, int peers) {
  if (rest.size() != 1) {
    return crdt::Error("say which peer, as in " + std::string(verb) + " 2");
  }
  const auto peer = parse_peer(rest[0], peers);
  if (!peer) return peer.error();
  if (verb == "again") return DemoLine(AgainLine{*peer});
  const PeerAction action = verb == "kill"    ? PeerAction::kKill
                            : verb == "start" ? PeerAction::kStart
                                              : PeerAction::kStop;
  return DemoLine(PeerLine{action, *peer});
}

crdt::Result<DemoLine> parse_link_word(std::string_view verb, const Words& rest, int peers) {
  if (verb == "heal" && rest.empty()) return DemoLine(HealLine{});
  if (rest.size() != 2) {
    return crdt::Error("say between which two peers, as in " + std::string(verb) + " 1 2");
  }
  const auto pair = parse_pair(rest, peers);
  if (!pair) return pair.error();
  if (verb == "cut") return DemoLine(CutLine{*pair});
  return DemoLine(HealLine{*pair});
}

crdt::Result<DemoLine> parse_outage(std::string_view state) {
  if (state != "down" && state != "up") return crdt::Error("write slack down or slack up");
  return DemoLine(OutageLine{state == "down"});
}

crdt::Result<DemoLine> parse_alert_line(std::string_view rest, int peers) {
  if (rest.empty()) return crdt::Error("say which peer gets it, as in alert 1 firing DiskFull");
  const auto peer = parse_peer(take_word(rest), peers);
  if (!peer) return peer.error();
  AlertLine line{*peer};
  std::string_view after = rest;
  const auto state = take_word(after);
  if (state == "firing" || state == "warning" || state == "resolved") {
    line.firing = state != "resolved";
    line.is_warning = state == "warning";
    if (line.is_warning) line.name = kDemoWarning;
    rest = after;
  }
  if (rest.size() > kDemoAlertNameMax) {
    return crdt::Error("an alert's name has at most " + std::to_string(kDemoAlertNameMax) +
                       " bytes");
  }
  if (!rest.empty()) line.name = slack::to_valid_utf8(rest);
  return DemoLine(line);
}

crdt::Result<DemoLine> parse_channel(std::string_view name) {
  const bool fits = std::ranges::all_of(name, [](unsigned char c) {
    return std::islower(c) || std::isdigit(c) || c == '-' || c == '_';
  });
  if (!fits || name.size() > kChannelNameMax) {
    return crdt::Error(quoted(name) + " is not a channel name; use lowercase letters, digits, " +
                       "- and _, " + std::to_string(kChannelNameMax) + " at most");
  }
  return DemoLine(ChannelLine{std::string(name)});
}

crdt::Result<DemoLine> parse_setting(std::string_view verb, std::string_view rest) {
  if (verb == "sleep") return parse_sleep(rest);
  if (verb == "profile" && rest.empty()) return DemoLine(ProfileLine{});
  if (verb == "dm" && rest.empty()) return DemoLine(DirectLine{});
  if (verb == "as" || verb == "profile" || verb == "dm") {
    const auto user = parse_user(rest);
    if (!user) return user.error();
    if (verb == "dm") return DemoLine(DirectLine{*user});
    return verb == "as" ? DemoLine(AsLine{*user}) : DemoLine(ProfileLine{*user});
  }
  if (verb == "channel") {
    if (rest.starts_with('#')) rest.remove_prefix(1);
    if (rest.empty()) return DemoLine(ShowChannelLine{});
    return parse_channel(rest);
  }
  if (rest.empty()) return crdt::Error("say which text, as in " + std::string(verb) + " disk full");
  return DemoLine(ExpectLine{std::string(rest), verb == "expect"});
}

}  // namespace

crdt::Result<DemoLine> parse_demo_line(std::string_view line, int peers) {
  // A trailing comment needs two spaces before its "#", so "#3" and "a # b" are not comments.
  line = trim(line.substr(0, line.find("  # ")));
  if (line.empty() || line.starts_with('#')) return DemoLine(BlankLine{});
  std::string_view rest = line;
  const std::string_view verb = take_word(rest);
  if (verb == "expect" || verb == "expect-not" || verb == "sleep" || verb == "as" ||
      verb == "channel" || verb == "profile" || verb == "dm") {
    return parse_setting(verb, rest);
  }
  if (verb == "slack") return parse_outage(rest);
  if (verb == "alert") return parse_alert_line(rest, peers);
  const std::size_t arrow = line.find('>');
  if (arrow != std::string_view::npos) {
    return parse_slack(line.substr(0, arrow), trim(line.substr(arrow + 1)), peers);
  }
  const Words words = words_of(rest);
  if (verb == "cut" || verb == "heal") return parse_link_word(verb, words, peers);
  if (verb == "kill" || verb == "start" || verb == "stop" || verb == "again") {
    return parse_peer_word(verb, words, peers);
  }
  if (words.empty()) {
    if (verb == "status") return DemoLine(StatusLine{});
    if (verb == "channels") return DemoLine(ChannelsLine{});
    if (verb == "wait") return DemoLine(WaitLine{});
    if (verb == "help") return DemoLine(HelpLine{});
    if (verb == "quit" || verb == "exit") return DemoLine(QuitLine{});
  }
  if (verb.starts_with('/') || verb == "connect" || verb == "submit" || verb == "press" ||
      verb == "say" || verb == "pin" ||
      (verb == "status" && (rest.starts_with(':') || rest == "clear"))) {
    return crdt::Error("say which peer gets it, as in 1> " + std::string(line));
  }
  return crdt::Error(quoted(line) + " is not a demo command; try 1> /ir list, or help");
}

std::string_view demo_help() {
  return R"(  1> /ir add disk full   send a slash command to peer 1, as Slack would
  @bob 2> /ir take 1     the same, typed by bob (there are ann, bob, dana and lee)
  again 3                retry the last request on peer 3
  as bob                 bob types from now on
  2> press Undo          press a button by its label or value: in the last reply, or else in the
                         newest message that has it, in the channel or in your direct messages
  2> say disk is full    post a message; peer 2 gets the event. Write @muster to mention the app
  2> pin [TEXT]          pin the newest message from a person, or the newest that contains TEXT
  channel                show the channel: its board and all other messages
  channel #db-outage     switch to this channel; #announcements can be named in commands
  channels               list the channels with messages, including those that Muster created
  dm [bob]               show direct messages from Muster, with the text of shared files

  1> status :palm_tree:  set your status emoji; peer 1 gets the event and your persona changes
  1> status clear        clear it; your own name and photo return
  profile [bob]          the name, photo and status that Slack shows
  2> /persona            list your pairs; /persona add opens a modal
  2> submit FIELD=VALUE  fill in the open modal, as in 2> submit emoji=:pizza: name=ann at lunch
  @bob 3> connect        bob allows Muster to change his profile; ann already has

  cut 1 2                block all traffic between peers 1 and 2
  heal 1 2  |  heal      restore that link, or all links
  kill 2                 kill peer 2 (kill -9)
  stop 2                 stop peer 2 cleanly
  start 2                restart peer 2 with its stored data
  status                 show each peer's links and log, and whether all have converged
  slack down | slack up  Slack refuses connections, sends no events and takes no input; it recovers
  alert 1 [firing|warning|resolved] [NAME]
                         Alertmanager notifies peer 1; by default, HighErrorRate is firing.
                         That opens an incident. A warning only notifies whoever is on call

  wait                   wait up to 5 s for the connected peers to converge
  sleep 2                wait two seconds
  expect TEXT            fail unless the last output contains TEXT; expect-not does the reverse.
                         It waits up to a minute for a channel, DM, profile or modal to change
  # anything             a comment; after a command, put two spaces before the #
  help, quit             Ctrl-C also quits and stops all peers

If standard input is not a terminal, it is a script. Each line is preceded by a wait, and the first
failure ends the demo with exit code 1.)";
}

}  // namespace node::cli
