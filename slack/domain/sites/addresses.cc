#include "slack/domain/sites/addresses.h"

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

#include "slack/domain/sites/published.h"

namespace slack::sites {
namespace {

// Longer than the pause between the repeats of most monitors.
constexpr std::chrono::minutes kArrivalCountsFor{20};

struct SeenMember {
  std::string name;
  const Published& said;
  bool is_reachable = true;
  bool is_active = true;
};

std::vector<SeenMember> seen_members(FeatureContext& context, const PeerFacts& facts,
                                     const PublishedPeers& peers) {
  std::vector<SeenMember> members;
  const auto add = [&](const std::string& name, bool is_reachable, bool is_active) {
    if (const auto found = peers.find(name); found != peers.end())
      members.push_back({name, found->second, is_reachable, is_active});
  };
  add(context.peer_names().front(), true, facts.is_active);
  for (const OtherPeer& peer : facts.others) add(peer.name, peer.is_reachable, peer.is_active);
  return members;
}

void judge_address(Address& address, const std::vector<SeenMember>& members, crdt::WallTime now) {
  std::size_t failing = 0;
  Verdict latest;
  crdt::WallTime arrival;
  for (const SeenMember& member : members) {
    if (const auto at = member.said.arrivals.find(address.url); at != member.said.arrivals.end())
      arrival = std::max(arrival, at->second);
    const auto verdict = member.said.verdicts.find(address.url);
    if (verdict == member.said.verdicts.end() || !member.is_reachable) continue;
    address.witnesses.insert(member.name);
    if (verdict->second.failing_since) ++failing;
    if (verdict->second.failing_since > latest.failing_since) latest = verdict->second;
  }
  const std::size_t count = address.witnesses.size();
  if (count == 0) return;
  address.state = 2 * failing < count ? AddressState::kWorks : AddressState::kDisputed;
  if (2 * failing <= count) return;
  address.failing_since = latest.failing_since;
  address.error = latest.error;
  if (arrival < latest.failing_since || arrival + kArrivalCountsFor <= now)
    address.state = AddressState::kFails;
}

}  // namespace

std::string_view to_string(AddressState state) {
  constexpr std::array kNames{"works", "unproven", "disputed", "fails"};
  return kNames.at(std::to_underlying(state));
}

std::vector<Address> public_addresses(FeatureContext& context, const PeerFacts& facts,
                                      const std::vector<std::string>& shared) {
  const auto peers = published_peers(context);
  const auto members = peers ? seen_members(context, facts, *peers) : std::vector<SeenMember>();
  std::vector<Address> all;
  const auto add = [&all](const std::string& url, const std::string& site) {
    if (!std::ranges::contains(all, url, &Address::url)) all.push_back({url, site});
  };
  for (const SeenMember& member : members) {
    if (!member.said.place.url.empty()) add(member.said.place.url, member.said.place.site);
  }
  std::ranges::sort(all, {}, [](const Address& one) { return std::tie(one.site, one.url); });
  for (const std::string& url : shared) {
    if (is_public(context.settings(), url)) add(url, "");
  }
  for (Address& address : all) {
    address.has_peers =
        address.site.empty() || std::ranges::any_of(members, [&](const SeenMember& member) {
          return member.said.place.site == address.site && member.is_reachable && member.is_active;
        });
    // Such a peer does not answer probes.
    if (!facts.has_older_peer) judge_address(address, members, context.cluster_time());
  }
  return all;
}

std::vector<Address> addresses_for_links(FeatureContext& context, const std::string& usual) {
  const auto peers = published_peers(context);
  const auto has_url = [](const auto& peer) { return !peer.second.place.url.empty(); };
  if (!peers || std::ranges::none_of(*peers, has_url)) return {{usual}};
  std::vector<Address> all = public_addresses(context, context.peer_facts(), {usual});
  if (all.empty()) return {{usual}};
  // A browser is signed in at one address, so all peers make the same choice while that works.
  const AppSettings& settings = context.settings();
  const bool is_shared = usual != settings.of<Place>().url || usual == settings.console_url;
  std::ranges::stable_sort(all, {}, [&](const Address& one) {
    return std::tuple(one.state, !one.has_peers, !is_shared || one.url != usual);
  });
  const auto failing =
      std::ranges::find(all.begin() + 1, all.end(), AddressState::kFails, &Address::state);
  all.erase(failing, all.end());
  return all;
}

std::string working_console_url(FeatureContext& context, std::string_view host) {
  const std::string& usual = console_url(context.settings());
  if (has_host(usual, host)) return usual;
  if (const auto place = place_with_host(context, host)) return place->url;
  return addresses_for_links(context, usual).front().url;
}

}  // namespace slack::sites
