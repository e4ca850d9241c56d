#include "node/demo/language/line.h"

#include <algorithm>
#include <type_traits>

#include "node/demo/language/readers.h"
#include "node/demo/language/words.h"
#include "slack/base/text/typed_text.h"

namespace node::cli {
namespace {

template <class Line>
ReadLine read_bare_line(VerbInput in) {
  if (in.rest.empty()) return DemoLine(Line{});
  return crdt::Error(crdt::concat(in.verb, " stands alone on its line; see help"));
}

struct LineVerb {
  std::string_view name;
  ReadLine (*read)(VerbInput);
  bool takes_text = false;  // A "#" can then be part of it.
};

constexpr LineVerb kLineVerbs[] = {
    {"peers", read_peers_line},
    {"begin", read_begin_line},
    {"providers", read_providers_line},
    {"no", read_no_samples_line},
    {"finally", read_bare_line<FinallyLine>},
    {"finally:", read_bare_line<FinallyLine>},
    {"expect", read_text_line, true},
    {"expect-not", read_text_line, true},
    {"sleep", read_sleep_line},
    {"wait", read_bare_line<WaitLine>},
    {"help", read_bare_line<HelpLine>},
    {"quit", read_bare_line<QuitLine>},
    {"exit", read_bare_line<QuitLine>},

    {"as", read_person_line},
    {"again", read_peer_line},
    {"press", read_text_line, true},
    {"say", read_text_line, true},
    {"pin", read_text_line, true},
    {"submit", read_submit_line, true},
    {"status", read_status_line},
    {"connect", read_person_line},
    {"channel", read_channel_line, true},
    {"channels", read_bare_line<ChannelsLine>},
    {"dm", read_person_line},
    {"profile", read_person_line},

    {"alert", read_alert_line, true},
    {"heartbeat", read_heartbeat_line},
    {"phone", read_person_line},
    {"phones", read_bare_line<PhonesLine>},
    {"ack", read_person_line},
    {"snooze", read_person_line},
    {"escalate", read_person_line},

    {"apply", read_text_line},
    {"api", read_api_line, true},
    {"add", read_add_line},
    {"remove", read_remove_line},
    {"grant", read_token_line},
    {"revoke", read_token_line},
    {"access", read_token_line},

    {"partition", read_partition_line},
    {"cut", read_link_line},
    {"heal", read_link_line},
    {"latency", read_latency_line},
    {"kill", read_peer_line},
    {"stop", read_peer_line},
    {"start", read_peer_line},
    {"freeze", read_peer_line},
    {"thaw", read_peer_line},
    {"clock", read_clock_line},
    {"disk", read_disk_line},
    {"slack", read_outage_line},
    {"provider", read_outage_line},
    {"site", read_site_line},
};

const LineVerb* leading_verb(std::string_view text) {
  const std::string word = slack::to_lower(take_word(text));
  const auto found = std::ranges::find(kLineVerbs, word, &LineVerb::name);
  return found == std::end(kLineVerbs) ? nullptr : found;
}

// Removes "@bob 2>", "2>" or "@bob".
crdt::Result<AddressedLine> take_address(std::string_view& line, const LineScope& scope) {
  const auto is_action = [](std::string_view text) {
    return text.starts_with('/') || leading_verb(text) != nullptr || !text.contains('>');
  };
  AddressedLine to;
  std::vector<std::string_view> words;
  std::string_view after = line;
  const std::string_view first = take_word(after);
  if (first.starts_with('@') && !first.contains('>') && is_action(after)) {
    words = {first};
    line = after;
  } else if (is_action(line)) {
    return to;
  } else {
    words = line_words(line.substr(0, line.find('>')));
    line = slack::trim(line.substr(line.find('>') + 1));
  }
  if (words.empty() || words.size() > 2)
    return crdt::Error("write the peer before the >, as in 1> /ir list");
  if (words.size() == 2 || words.front().starts_with('@')) {
    const auto user = read_cast_name(words.front(), scope.cast);
    if (!user) return user.error();
    to.user = *user;
    if (words.size() == 1) return to;
  }
  const auto peer = parse_peer_number(words.back(), scope.peers);
  if (!peer) return peer.error();
  to.peer = *peer;
  return to;
}

crdt::Error unknown_verb(std::string_view text, const AddressedLine& to) {
  std::vector<std::string> known;
  for (const LineVerb& verb : kLineVerbs) known.emplace_back(verb.name);
  const std::string near =
      slack::nearest_of(slack::to_lower(text.substr(0, text.find_first_of(" \t"))), known);
  return crdt::Error(crdt::concat(in_quotes(text), " is not a command; try ", near,
                                  near.empty() ? "" : ", ", std::to_string(std::max(to.peer, 1)),
                                  "> /ir list, or help"));
}

// Where no text is expected, a word that starts with "#" begins a comment, unless it is an emoji.
std::string_view before_any_comment(std::string_view text) {
  for (const std::string_view word : line_words(text)) {
    if (word.starts_with('#') && !word.ends_with("\u20E3"))
      return slack::trim(text.substr(0, static_cast<std::size_t>(word.data() - text.data())));
  }
  return text;
}

}  // namespace

AddressedLine* address_in(DemoLine& line) {
  const auto address = []<class Line>(Line& one) -> AddressedLine* {
    if constexpr (std::is_base_of_v<AddressedLine, Line>) return &one;
    return nullptr;
  };
  return std::visit(address, line);
}

bool take_try(std::string_view& line) {
  line = slack::without_padding(line);
  return line_words(line).size() > 1 && take_keyword(line, "try");
}

crdt::Result<DemoLine> parse_demo_line(std::string_view line, const LineScope& scope) {
  // After a text, a comment needs two spaces or a tab, so "#3" and "a # b" are not comments.
  for (const char* mark : {"  # ", "\t# ", "\t # ", "\t#\t"})
    line = line.substr(0, line.find(mark));
  line = slack::without_padding(line);
  if (line.empty() || line.starts_with('#')) return DemoLine(BlankLine{});
  const auto to = take_address(line, scope);
  if (!to) return to.error();
  const LineVerb* verb = leading_verb(line);
  const std::string_view action = line;
  const std::string_view word = take_word(line);
  if (word.starts_with('/') && word.size() > 1)
    return DemoLine(SlackLine{*to, std::string(word), std::string(line)});
  if (verb == nullptr) return unknown_verb(action, *to);
  // Settings in braces have their own quotes and comments.
  const bool is_text = verb->takes_text || line.starts_with('{');
  auto read = verb->read({verb->name, is_text ? line : before_any_comment(line), *to, scope});
  if (!read || address_in(*read) != nullptr) return read;
  if (!to->user && is_line<HeartbeatLine>(*read)) return read;
  if (to->peer == 0 && (!to->user || is_line<DirectLine, ProfileLine, PhoneLine>(*read)))
    return read;
  return crdt::Error(crdt::concat(verb->name, " is not sent to a peer; write nothing before it"));
}

}  // namespace node::cli
