#include "node/demo/language/situation.h"

#include <algorithm>
#include <utility>

namespace node::cli {
namespace {

// Changes a situation as one line says.
struct SituationChange {
  using Done = crdt::Result<void>;

  Situation& now;

  static Done changes_nothing(const std::string& why) {
    return crdt::Error("this would change nothing: " + why);
  }

  [[nodiscard]] Done require_member(int peer) const {
    return now.members().contains(peer) ? Done() : now.require_up(peer);
  }

  // Returns whether any link has changed.
  template <class Value>
  bool set_links(const LinkSet& links, Value LinkSituation::* field, Value value) const {
    const PeerSet members = now.members();
    bool changed = false;
    for (const int from : links.from) {
      for (const int to : links.to) {
        if (!members.contains(from) || !members.contains(to)) continue;
        changed |= std::exchange(now.link(from, to).*field, value) != value;
        if (!links.is_one_way) changed |= std::exchange(now.link(to, from).*field, value) != value;
      }
    }
    return changed;
  }

  Done operator()(const auto&) const { return {}; }

  Done operator()(const PeersLine& line) const {
    if (now.section != Situation::Section::kHead || std::exchange(now.has_peers, true))
      return crdt::Error("write peers once, before the first step; later, use add peer");
    if (!now.sites.empty() || !now.providers.empty())
      return crdt::Error("write peers before site and providers");
    now.peers = line.count;
    return {};
  }

  Done operator()(const BeginLine&) const {
    if (now.section == Situation::Section::kHead && !std::exchange(now.has_begin, true)) return {};
    return crdt::Error("write begin once, before the first step; later, use sleep");
  }

  [[nodiscard]] Done require_head(std::string_view verb) const {
    if (now.section == Situation::Section::kHead) return {};
    return crdt::Error(crdt::concat("write ", verb, " before the first step"));
  }

  Done operator()(const NoSamplesLine&) const {
    now.has_samples = false;
    return require_head("no samples");
  }

  Done operator()(const ProvidersLine& line) const {
    for (const int peer : line.peers.empty() ? PeerSet{0} : line.peers)
      now.providers[peer] = line.names;
    return require_head("providers");
  }

  Done operator()(const SiteLine& line) const {
    for (const int peer : line.peers) {
      for (const auto& [name, site] : now.sites) {
        if (site.peers.contains(peer))
          return crdt::Error(name_of(peer) + " is at the site " + name);
      }
      if (Done member = require_member(peer); !member) return member;
    }
    SiteSituation& site = now.sites[line.name];
    if (site.is_lost) return crdt::Error("the site " + line.name + " is down");
    site.peers.insert_range(line.peers);
    return {};
  }

  Done operator()(const SiteOutageLine& line) const {
    const auto site = now.sites.find(line.name);
    if (site == now.sites.end()) {
      return crdt::Error(crdt::concat("there is no site ", line.name,
                                      "; name its peers first, as in site ", line.name, " 1"));
    }
    if (std::exchange(site->second.is_lost, line.down) && line.down)
      return changes_nothing("the site " + line.name + " is down already");
    for (const int peer : site->second.peers) {
      PeerCondition& condition = now.peer(peer).condition;
      if (line.down && condition != PeerCondition::kRemoved) condition = PeerCondition::kDown;
      if (!line.down && condition == PeerCondition::kDown) condition = PeerCondition::kUp;
    }
    return {};
  }

  Done operator()(const HeartbeatLine& line) const {
    now.heartbeats[line.name] = line;
    return {};
  }

  Done operator()(const FinallyLine&) const {
    if (now.section == Situation::Section::kFinally) return crdt::Error("write finally only once");
    now.section = Situation::Section::kFinally;
    now.providers_down.clear();
    now.heartbeats.clear();
    for (auto& [name, site] : now.sites) site.is_lost = false;
    for (const int peer : now.members()) now.peer(peer) = {};
    return (*this)(HealLine{});
  }

  Done operator()(const CutLine& line) const {
    if (set_links(line.links, &LinkSituation::is_cut, true)) return {};
    return changes_nothing("nothing passes there already");
  }

  Done operator()(const OutageLine& line) const {
    if (!now.has_provider(line.provider)) return changes_nothing("no peer has " + line.provider);
    if (!line.down) now.providers_down.erase(line.provider);
    if (!line.down || now.providers_down.insert(line.provider).second) return {};
    return changes_nothing(line.provider + " is down already");
  }

  Done operator()(const HealLine& line) const {
    const LinkSet links = line.links.value_or(LinkSet{now.members(), now.members()});
    set_links(links, &LinkSituation::is_cut, false);
    set_links(links, &LinkSituation::is_unnoticed, false);
    return {};
  }

  Done operator()(const PartitionLine& line) const {
    Sides sides = line.sides;
    PeerSet others = now.members();
    for (const PeerSet& side : sides) {
      for (const int peer : side) {
        if (others.erase(peer) == 0) return require_member(peer);
      }
    }
    if (sides.size() > 1 && !others.empty())
      return crdt::Error(name_of(*others.begin()) + " is on no side; name it, or use cut");
    if (!others.empty()) sides.push_back(others);
    if (sides.size() == 1)
      return changes_nothing("all peers are on one side; separate them with |");
    bool changed = false;
    for (const PeerSet& from : sides) {
      for (const PeerSet& to : sides) {
        changed |= set_links({from, to}, &LinkSituation::is_cut, from != to);
        set_links({from, to}, &LinkSituation::is_unnoticed, from != to && line.is_unnoticed);
      }
    }
    return changed ? Done() : changes_nothing("these are the sides already");
  }

  Done operator()(const LatencyLine& line) const {
    if (set_links(line.links, &LinkSituation::latency, line.delay)) return {};
    return changes_nothing("no link between members would get another latency");
  }

  Done operator()(const ClockLine& line) const {
    if (std::exchange(now.peer(line.peer).clock_ahead, line.ahead) == line.ahead)
      return changes_nothing("the clock of " + name_of(line.peer) + " is set so already");
    return require_member(line.peer);
  }

  Done operator()(const DiskLine& line) const {
    if (std::exchange(now.peer(line.peer).is_disk_full, line.is_full) && line.is_full)
      return changes_nothing("the disk of " + name_of(line.peer) + " is full already");
    return require_member(line.peer);
  }

  Done operator()(const PeerLine& line) const {
    constexpr PeerCondition kUp = PeerCondition::kUp, kDown = PeerCondition::kDown,
                            kFrozen = PeerCondition::kFrozen;
    if (Done member = require_member(line.peer); !member) return member;
    for (const auto& [name, site] : now.sites) {
      if (site.is_lost && site.peers.contains(line.peer))
        return crdt::Error(name_of(line.peer) + " is at the site " + name + ", which is down");
    }
    PeerCondition& condition = now.peer(line.peer).condition;
    const auto move = [&](bool is_possible, PeerCondition next) -> Done {
      const PeerCondition was = std::exchange(condition, next);
      if (is_possible) return {};
      return crdt::Error(name_of(line.peer) +
                         (was == kUp     ? " runs"
                          : was == kDown ? " is down"
                                         : " is frozen") +
                         (was == next ? " already" : ""));
    };
    if (line.action == PeerAction::kKill || line.action == PeerAction::kPowerOff)
      return move(condition != kDown, kDown);
    if (line.action == PeerAction::kStart) return move(condition == kDown, kUp);
    if (line.action == PeerAction::kThaw) return move(condition == kFrozen, kUp);
    return move(condition == kUp, line.action == PeerAction::kStop ? kDown : kFrozen);
  }

  // The new peer has the cuts and latencies of the peer that invites it.
  Done operator()(const AddPeerLine& line) const {
    if (now.peers == kScenarioPeersMax)
      return crdt::Error("a scenario has at most " + std::to_string(now.peers) + " peers");
    const int added = ++now.peers;
    const int sponsor = line.peer == 0 ? *now.running().begin() : line.peer;
    for (int other = 1; other < added; ++other) {
      now.link(added, other) = now.link(sponsor, other);
      now.link(other, added) = now.link(other, sponsor);
    }
    return {};
  }

  Done operator()(const RemovePeerLine& line) const {
    if (Done member = require_member(line.leaver); !member) return member;
    if (const Done up = now.require_up(line.leaver); !up && !line.force)
      return crdt::Error(up.error().message + " and cannot hand over its data; add force");
    now.peer(line.leaver).condition = PeerCondition::kRemoved;
    if (line.peer != line.leaver && !now.running().empty()) return {};
    return crdt::Error("another running peer must remove " + name_of(line.leaver));
  }
};

}  // namespace

// Without a line, texts go through Twilio.
bool Situation::has_provider(int number, const std::string& name) const {
  const auto own = providers.contains(number) ? providers.find(number) : providers.find(0);
  return own == providers.end() ? name != "sms_gateway" : own->second.contains(name);
}

bool Situation::has_provider(const std::string& name) const {
  return std::ranges::any_of(members(), [&](int number) { return has_provider(number, name); });
}

PeerSet Situation::members() const {
  PeerSet found;
  for (int number = 1; number <= peers; ++number) {
    if (peer(number).condition != PeerCondition::kRemoved) found.insert(number);
  }
  return found;
}

PeerSet Situation::running() const {
  PeerSet found = members();
  std::erase_if(found, [this](int number) { return !require_up(number); });
  return found;
}

crdt::Result<void> Situation::require_up(int number) const {
  const PeerCondition condition = peer(number).condition;
  if (condition == PeerCondition::kUp) return {};
  if (condition == PeerCondition::kRemoved) return crdt::Error(name_of(number) + " was removed");
  return crdt::Error(name_of(number) +
                     (condition == PeerCondition::kDown ? " is down" : " is frozen"));
}

bool Situation::can_link(int a, int b) const {
  return require_up(a) && require_up(b) && !link(a, b).is_cut && !link(b, a).is_cut;
}

bool Situation::is_connected() const {
  const PeerSet all = members();
  return std::ranges::all_of(
      all, [&](int a) { return std::ranges::all_of(all, [&](int b) { return can_link(a, b); }); });
}

bool Situation::has_unnoticed_cut() const {
  const PeerSet all = members();
  return std::ranges::any_of(all, [&](int a) {
    return std::ranges::any_of(all, [&](int b) { return link(a, b).is_unnoticed; });
  });
}

crdt::Result<Situation> Situation::after(DemoLine line) const {
  if (const AddressedLine* to = address_in(line)) {
    if (to->peer != 0 && !require_up(to->peer)) return require_up(to->peer).error();
    if (running().empty()) return crdt::Error("no peer is running");
  }
  Situation next = *this;
  if (section == Section::kHead && !is_head_line(line) &&
      !is_line<BlankLine, HelpLine, SiteLine>(line))
    next.section = Section::kSteps;
  if (const auto changed = std::visit(SituationChange{next}, line); !changed)
    return changed.error();
  return next;
}

std::string numbers_of(const PeerSet& peers) {
  std::string text;
  for (const int peer : peers) text.append(text.empty() ? "" : " ").append(std::to_string(peer));
  return text;
}

}  // namespace node::cli
