// Reads the lines in which people and monitors act.
#include <algorithm>

#include "node/demo/language/readers.h"
#include "node/demo/language/words.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"
#include "slack/workspace/persona/input/emoji.h"

namespace node::cli {
namespace {

constexpr std::size_t kChannelNameMax = 80;  // Slack's limit.
constexpr std::size_t kDemoAlertNameMax = 200;

// Reads "NAME=VALUE ...". A value ends before the next word that contains "=".
std::optional<std::map<std::string, std::string>> read_named_values(std::string_view text) {
  std::map<std::string, std::string> values;
  std::string name;
  for (const std::string_view word : line_words(text)) {
    if (const std::size_t equals = word.find('='); equals != std::string_view::npos) {
      name = word.substr(0, equals);
      values[name] = word.substr(equals + 1);
    } else {
      values[name].append(" ").append(word);
    }
    if (name.empty()) return std::nullopt;
  }
  return values;
}

std::string unquoted_value(std::string_view text) {
  const bool is_quoted = text.size() >= 2 && text.starts_with('"') && text.ends_with('"');
  return std::string(is_quoted ? text.substr(1, text.size() - 2) : text);
}

}  // namespace

crdt::Result<std::string> read_cast_name(std::string_view text, const Cast& cast) {
  if (text.starts_with('@')) text.remove_prefix(1);
  std::string name = slack::to_lower(text);
  if (cast.contains(name)) return name;
  return crdt::Error("there is no " + in_quotes(text) + " here, only " +
                     slack::comma_list(cast, &Cast::value_type::first));
}

ReadLine read_status_line(VerbInput in) {
  const bool is_plain = in.to.peer == 0 && !in.to.user;
  if (is_plain && in.rest.empty()) return DemoLine(StatusLine{});
  if (is_plain && parse_peer_number(in.rest, in.scope.peers))
    return crdt::Error("status shows all peers, and takes no number; see help");
  if (in.rest.empty()) return in.needs("name an emoji", ":palm_tree: or status clear");
  if (slack::equal_ignoring_case(in.rest, "clear")) return DemoLine(EmojiLine{in.to, ""});
  const auto emoji = slack::persona::parse_emoji(in.rest);
  if (!emoji) return emoji.error();
  return DemoLine(EmojiLine{in.to, *emoji});
}

ReadLine read_submit_line(VerbInput in) {
  const auto fields = read_named_values(in.rest);
  if (!fields) return in.needs("name each field", "emoji=:pizza: name=ann");
  return DemoLine(SubmitLine{in.to, *fields});
}

ReadLine read_text_line(VerbInput in) {
  const std::string text(in.rest);
  const auto with_text = [&](DemoLine line, const char* what, const char* example) {
    return text.empty() ? ReadLine(in.needs(what, example)) : ReadLine(std::move(line));
  };
  if (in.verb == "pin") return DemoLine(PinLine{in.to, text});
  if (in.verb == "press") return with_text(PressLine{in.to, text}, "name a button", "Undo");
  if (in.verb == "say") return with_text(SayLine{in.to, text}, "add a text", "@muster list");
  if (in.verb == "apply")
    return with_text(ApplyLine{in.to, unquoted_value(text)}, "name a file", "on-call.yaml");
  return with_text(ExpectLine{text, in.verb == "expect"}, "say which text", "disk full");
}

ReadLine read_person_line(VerbInput in) {
  if (in.verb == "as" && in.rest.empty()) return in.needs("name a person", "bob");
  if (!in.rest.empty()) {
    const auto user = read_cast_name(in.rest, in.scope.cast);
    if (!user) return user.error();
    if (in.to.user.value_or(*user) != *user) return crdt::Error("name only one person");
    in.to.user = *user;
  }
  if (in.verb == "as") return DemoLine(AsLine{*in.to.user});
  if (in.verb == "dm") return DemoLine(DirectLine{in.to.user});
  if (in.verb == "profile") return DemoLine(ProfileLine{in.to.user});
  if (in.verb == "phone") return DemoLine(PhoneLine{in.to.user});
  if (in.verb == "connect") return DemoLine(ConnectLine{in.to});
  return DemoLine(AnswerLine{in.to, std::string(in.verb)});
}

ReadLine read_channel_line(VerbInput in) {
  std::string_view name = in.rest.substr(0, in.rest.find(" #"));
  if (name.starts_with('#')) name.remove_prefix(1);
  if (name.empty() || name.starts_with(' ')) return DemoLine(ShowChannelLine{});
  name = slack::trim(name);
  const bool is_prefix = name.ends_with('*');
  if (is_prefix) name.remove_suffix(1);
  const bool fits = std::ranges::all_of(name, [](char c) {
    return slack::is_letter(c) || slack::is_digit(c) || c == '-' || c == '_';
  });
  if (!fits || name.size() > kChannelNameMax) {
    return crdt::Error(in_quotes(name) + " is not a channel name; use lowercase letters, digits, " +
                       "- and _, " + std::to_string(kChannelNameMax) + " at most");
  }
  return DemoLine(ChannelLine{slack::to_lower(name), is_prefix});
}

ReadLine read_alert_line(VerbInput in) {
  AlertLine line{in.to};
  std::string_view after = in.rest;
  const std::string_view first = take_word(after);
  if (line.peer == 0 && crdt::parse_integer<int>(first)) {
    const auto peer = parse_peer_number(first, in.scope.peers);
    if (!peer) return peer.error();
    line.peer = *peer;
    in.rest = after;
  }
  after = in.rest;
  std::string state = slack::to_lower(take_word(after));
  if (state == "resolve") state = "resolved";
  const bool has_state = state == "firing" || state == "warning" || state == "resolved";
  if (has_state) {
    line.firing = state != "resolved";
    line.is_warning = state == "warning";
    if (line.is_warning) line.name = kDemoWarning;
    in.rest = after;
  }
  in.rest = in.rest.substr(0, in.rest.find("# "));
  if (const std::size_t equals = in.rest.find('='); equals != in.rest.npos) {
    const std::size_t start = in.rest.find_last_of(" \t", equals) + 1;
    const auto labels = read_named_values(slack::to_valid_utf8(in.rest.substr(start)));
    if (!labels) return in.needs("put no space before =", "DiskFull service=db severity=warning");
    for (const auto& [name, value] : *labels)
      line.labels[name] = unquoted_value(slack::trim(value));
    in.rest = in.rest.substr(0, start);
  }
  in.rest = slack::trim(in.rest);
  for (const char* late : {" firing", " warning", " resolved", " resolve"}) {
    if (!has_state && in.rest.ends_with(late))
      return in.needs("put the state before the name", "resolved DiskFull");
  }
  if (in.rest.size() > kDemoAlertNameMax) {
    return crdt::Error("an alert's name has at most " + std::to_string(kDemoAlertNameMax) +
                       " bytes");
  }
  if (!in.rest.empty()) line.name = slack::to_valid_utf8(in.rest);
  return DemoLine(line);
}

ReadLine read_token_line(VerbInput in) {
  if (in.rest.starts_with('@')) in.rest.remove_prefix(1);
  const std::string name(take_word(in.rest));
  const std::string role = in.verb == "grant" ? slack::to_lower(take_word(in.rest)) : "";
  if (!slack::is_name(name) || !in.rest.empty()) return in.needs("name one token", "bob");
  if (in.verb == "revoke") return DemoLine(RevokeLine{in.to, name});
  if (in.verb == "access") return DemoLine(AccessLine{in.to, name});
  return DemoLine(GrantLine{in.to, name, role.empty() ? "operator" : role});
}

}  // namespace node::cli
