// Reads the lines about peers, faults and time.
#include <algorithm>
#include <charconv>

#include "crdt/base/duration.h"
#include "node/demo/language/readers.h"
#include "node/demo/language/words.h"
#include "slack/base/text/calendar.h"

namespace node::cli {
namespace {

// Links need several round trips to open, and must do so before they time out.
constexpr std::chrono::milliseconds kLinkLatencyMax{800};
constexpr std::chrono::days kClockErrorMax{3'650};

// Reads "1 2 | 3, 4".
crdt::Result<Sides> read_sides(std::string text, int peers) {
  std::ranges::replace(text, ',', ' ');
  Sides sides;
  PeerSet named;
  for (std::size_t start = 0; start <= text.size();) {
    const std::size_t end = std::min(text.find('|', start), text.size());
    PeerSet& side = sides.emplace_back();
    for (const std::string_view word :
         line_words(std::string_view(text).substr(start, end - start))) {
      const auto peer = parse_peer_number(word, peers);
      if (!peer) return peer.error();
      if (!named.insert(*peer).second)
        return crdt::Error(name_of(*peer) + " is named twice, but has no link to itself");
      side.insert(*peer);
    }
    if (side.empty()) return crdt::Error("each side needs a peer");
    start = end + 1;
  }
  return sides;
}

// Reads "1 2", "1 2 | 3 4" or "1 -> 2 3".
crdt::Result<LinkSet> read_link_set(const VerbInput& in, std::string_view example) {
  const crdt::Error usage = in.needs("say between which two peers", example);
  if (in.rest.empty()) return usage;
  std::string text(in.rest);
  const std::size_t arrow = text.find("->");
  if (arrow != std::string::npos) text.replace(arrow, 2, "|");
  const auto sides = read_sides(text, in.scope.peers);
  if (!sides) return sides.error();
  const PeerSet& first = sides->front();
  if (sides->size() == 2) return LinkSet{first, sides->back(), arrow != std::string::npos};
  if (sides->size() == 1 && first.size() == 2) return LinkSet{{*first.begin()}, {*first.rbegin()}};
  return usage;
}

// Removes "2" or "peer 2".
crdt::Result<int> take_peer(VerbInput& in, std::string_view example) {
  take_keyword(in.rest, "peer");
  if (in.rest.empty()) return in.needs("say which peer", example);
  return parse_peer_number(take_word(in.rest), in.scope.peers);
}

}  // namespace

crdt::Result<PeerSet> read_peer_set(std::string_view text, int peers) {
  const auto sides = read_sides(std::string(text), peers);
  if (!sides) return sides.error();
  if (sides->size() == 1) return sides->front();
  return crdt::Error("list the peers without a |");
}

ReadLine read_peers_line(VerbInput in) {
  const auto count = parse_peer_number(in.rest, kScenarioPeersMax);
  if (count) return DemoLine(PeersLine{*count});
  return in.needs("give a number from 1 to " + std::to_string(kScenarioPeersMax), "5");
}

ReadLine read_begin_line(VerbInput in) {
  take_keyword(in.rest, "at");
  BeginLine line;
  const auto set_local = [&line](auto time) {
    const auto since = std::chrono::floor<std::chrono::seconds>(time.time_since_epoch());
    line.date = std::chrono::sys_days(std::chrono::floor<std::chrono::days>(since));
    line.clock = since - line.date->time_since_epoch();
  };
  std::string_view after = in.rest;
  const std::string_view first = take_word(after);
  if (const auto local = slack::parse_local_time(first)) {
    set_local(*local);
  } else if (const auto instant = slack::parse_rfc3339(in.rest)) {
    set_local(*instant);
  } else {
    line.weekday = slack::parse_weekday(first);
  }
  if (line.date || line.weekday) in.rest = after;
  after = in.rest;
  const auto clock = slack::parse_clock(take_word(after));
  if (clock) {
    line.clock = *clock;
    in.rest = after;
  }
  if (!in.rest.empty()) line.zone = take_word(in.rest);
  if ((!clock && !line.date) || !in.rest.empty())
    return in.needs("give a time",
                    "03:00, begin saturday 03:00 or begin 2027-03-01 03:00 Europe/Berlin");
  const auto year = static_cast<int>(
      std::chrono::year_month_day(line.date.value_or(std::chrono::sys_days())).year());
  if (line.date && (year < 2000 || year > 2099)) return crdt::Error("use a year from 2000 to 2099");
  return DemoLine(line);
}

ReadLine read_sleep_line(VerbInput in) {
  double seconds = -1;
  const char* const last = in.rest.data() + in.rest.size();
  if (std::from_chars(in.rest.data(), last, seconds).ptr != last) seconds = -1;
  std::chrono::duration<double> time(seconds);
  if (const auto with_unit = crdt::parse_duration(in.rest)) time = *with_unit;
  if (!(time.count() >= 0) || time > kScenarioLengthMax) {
    return in.needs("say how long, up to " + crdt::compact_duration(kScenarioLengthMax),
                    "2s or sleep 1h30m");
  }
  return DemoLine(SleepLine{std::chrono::round<std::chrono::milliseconds>(time)});
}

ReadLine read_link_line(VerbInput in) {
  if (in.verb == "heal" && in.rest.empty()) return DemoLine(HealLine{});
  const auto links = read_link_set(in, "1 2");
  if (!links) return links.error();
  return in.verb == "cut" ? DemoLine(CutLine{*links}) : DemoLine(HealLine{*links});
}

ReadLine read_partition_line(VerbInput in) {
  const std::size_t last = in.rest.find_last_of(" \t") + 1;
  const bool is_unnoticed = slack::equal_ignoring_case(in.rest.substr(last), "unnoticed");
  if (is_unnoticed) in.rest = slack::trim(in.rest.substr(0, last));
  if (in.rest.empty()) return in.needs("name the sides", "1 2 | 3");
  const auto sides = read_sides(std::string(in.rest), in.scope.peers);
  if (!sides) return sides.error();
  return DemoLine(PartitionLine{*sides, is_unnoticed});
}

ReadLine read_latency_line(VerbInput in) {
  // The delay starts with the last word that has a digit, so "140 ms" is one too.
  const std::size_t start = in.rest.find_last_of(" \t", in.rest.find_last_of("0123456789")) + 1;
  const auto delay = crdt::parse_duration(in.rest.substr(start));
  if (!delay || *delay > kLinkLatencyMax) {
    return in.needs("end with a delay of up to " + std::to_string(kLinkLatencyMax.count()) + "ms",
                    "1 2 140ms");
  }
  in.rest = in.rest.substr(0, start);
  const auto links = read_link_set(in, "1 2 140ms");
  if (!links) return links.error();
  return DemoLine(LatencyLine{*links, *delay});
}

ReadLine read_peer_line(VerbInput in) {
  if (in.verb == "again" && in.rest.empty()) return DemoLine(AgainLine{in.to});
  const auto peer = take_peer(in, "2");
  if (!peer) return peer.error();
  if (!in.rest.empty()) return in.needs("name one peer and nothing else", "2");
  if (in.verb == "again") return DemoLine(AgainLine{{{}, *peer}});
  static const std::map<std::string_view, PeerAction> kActions{{"kill", PeerAction::kKill},
                                                               {"stop", PeerAction::kStop},
                                                               {"start", PeerAction::kStart},
                                                               {"freeze", PeerAction::kFreeze},
                                                               {"thaw", PeerAction::kThaw}};
  return DemoLine(PeerLine{kActions.at(in.verb), *peer});
}

ReadLine read_clock_line(VerbInput in) {
  constexpr std::string_view kExample = "2 +10m, clock 2 -1h or clock 2 0";
  const auto peer = take_peer(in, kExample);
  if (!peer) return peer.error();
  const bool is_behind = in.rest.starts_with('-');
  if (is_behind || in.rest.starts_with('+')) in.rest.remove_prefix(1);
  const auto error = crdt::parse_whole<std::chrono::seconds>(in.rest);
  if (!error || *error > kClockErrorMax)
    return in.needs("say how far it is off, from a second to ten years", kExample);
  return DemoLine(ClockLine{*peer, is_behind ? -*error : *error});
}

ReadLine read_disk_line(VerbInput in) {
  constexpr std::string_view kExample = "2 full or disk 2 free";
  const auto peer = take_peer(in, kExample);
  if (!peer) return peer.error();
  const std::string state = slack::to_lower(in.rest);
  if (state != "full" && state != "free") return in.needs("give its state", kExample);
  return DemoLine(DiskLine{*peer, state == "full"});
}

ReadLine read_add_line(VerbInput in) {
  const std::string next = std::to_string(in.scope.peers + 1);
  const bool says_peer = take_keyword(in.rest, "peer");
  if (in.rest == next || (says_peer && in.rest.empty())) return DemoLine(AddPeerLine{in.to});
  return crdt::Error("write add peer " + next + " for the next peer, or /ir add for a task");
}

ReadLine read_remove_line(VerbInput in) {
  constexpr std::string_view kExample = "peer 2 or remove peer 2 force";
  const auto peer = take_peer(in, kExample);
  if (!peer) return peer.error();
  const bool force = take_keyword(in.rest, "force") || take_keyword(in.rest, "--force");
  if (!in.rest.empty()) return in.needs("name one peer", kExample);
  return DemoLine(RemovePeerLine{in.to, *peer, force});
}

}  // namespace node::cli
