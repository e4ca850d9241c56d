#include "node/cli/proxy/layout.h"

#include <algorithm>
#include <boost/asio/ip/network_v4.hpp>
#include <boost/asio/ip/network_v6.hpp>
#include <nlohmann/json.hpp>
#include <optional>
#include <ranges>
#include <tuple>

#include "crdt/base/bytes.h"
#include "node/config/base_url.h"
#include "node/net/host_port.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/url.h"
#include "slack/domain/sites/place.h"

namespace node::cli {
namespace {

using slack::sites::Place;

struct PlacedPeer {
  std::string name;
  Place place;
};

std::vector<PlacedPeer> placed_peers(const nlohmann::json& sites) {
  std::vector<PlacedPeer> peers;
  for (const nlohmann::json& one : slack::child(sites, "peers")) {
    const auto text = [&](const char* key) { return slack::string_at(one, key); };
    peers.push_back(
        {text("name"),
         {text("site"), text("url"), text("host"), text("slack_listen"), text("admin_listen")}});
  }
  return peers;
}

// Returns "" for text that is neither an address nor a network.
std::string canonical_network(const std::string& text) {
  namespace ip = boost::asio::ip;
  boost::system::error_code error;
  const bool is_v6 = text.contains(':');
  const std::string full = text.contains('/') ? text : text + (is_v6 ? "/128" : "/32");
  const std::string canonical = is_v6 ? ip::make_network_v6(full, error).canonical().to_string()
                                      : ip::make_network_v4(full, error).canonical().to_string();
  return error ? "" : canonical;
}

bool is_in_network(const std::string& host, const std::string& network) {
  const std::size_t slash = network.find('/');
  if (slash == std::string::npos) return slack::equal_ignoring_case(host, network);
  return canonical_network(host + network.substr(slash)) == network;
}

// Where this machine reaches the listener, if it can.
std::optional<HostPort> listener_of(const Place& place, const std::string& listen,
                                    bool is_this_machine) {
  auto address = parse_host_port(listen);
  if (!address) return std::nullopt;
  if (is_wildcard(*address) && is_this_machine) {
    address->host = address->host == "::" ? "::1" : "127.0.0.1";
  } else if (is_wildcard(*address)) {
    address->host = place.host;
  }
  if (is_wildcard(*address) || (slack::is_loopback_host(address->host) && !is_this_machine))
    return std::nullopt;
  return *address;
}

std::optional<ProxyServer> direct_server(const PlacedPeer& peer, const PlacedPeer& own,
                                         const std::vector<std::string>& private_networks) {
  const Place& place = peer.place;
  const bool is_local = place.site == own.place.site;
  const bool is_this_machine = peer.name == own.name || (is_local && place.host == own.place.host &&
                                                         !is_wildcard({place.host}));
  const auto slack = listener_of(place, place.slack_listen, is_this_machine);
  const auto admin = listener_of(place, place.admin_listen, is_this_machine);
  if (!slack || !admin) return std::nullopt;
  const auto is_private = [&](const HostPort& address) {
    return std::ranges::any_of(private_networks, std::bind_front(is_in_network, address.host));
  };
  if (!is_local && !(is_private(*slack) && is_private(*admin))) return std::nullopt;
  return ProxyServer{{peer.name}, to_string(*slack), to_string(*admin), place.site, "", is_local};
}

std::string url_of_site(const std::vector<PlacedPeer>& peers, const std::string& site) {
  const auto found = std::ranges::find_if(peers, [&](const PlacedPeer& peer) {
    return peer.place.site == site && !peer.place.url.empty();
  });
  return found == peers.end() ? "" : found->place.url;
}

std::string why_left_out(const PlacedPeer& peer, const Place& own) {
  if (!peer.place.is_known()) return "it has not said where it listens. Start it, or upgrade it";
  if (peer.place.site != own.site) {
    return "its site has no HTTPS address. Set its site.name and site.url, or name a private "
           "network with its listeners after --private";
  }
  return crdt::concat("this machine cannot reach its listeners, ", peer.place.slack_listen, " and ",
                      peer.place.admin_listen,
                      ". Set its slack.listen and admin.listen to a private address, or give it a "
                      "site of its own");
}

void add_served_urls(ProxyLayout& layout, const nlohmann::json& sites, const Place& own) {
  std::vector<std::string> taken{own.url};
  for (const nlohmann::json& address : slack::child(sites, "addresses")) {
    const std::string site = slack::string_at(address, "site");
    const std::string url = slack::string_at(address, "url");
    if (site.empty()) continue;
    taken.push_back(url);
    if (site == own.site) layout.urls.push_back(url);
  }
  // The peer may not have published a new one yet.
  if (!own.url.empty() && !std::ranges::contains(layout.urls, own.url)) layout.urls = {own.url};
  for (const std::string url : slack::child(sites, "configured_urls")) {
    if (std::ranges::contains(taken, url)) continue;
    taken.push_back(url);
    if (std::ranges::count(url, '/') > 2) {
      layout.warnings.push_back("The file does not serve " + url + ", because that has a path.");
    } else {
      layout.urls.push_back(url);
      layout.shared_urls.push_back(url);
    }
  }
}

}  // namespace

crdt::Result<std::string> parse_private_network(std::string_view text) {
  const std::string typed(slack::trim(text));
  if (std::string network = canonical_network(typed); !network.empty()) return network;
  if (slack::is_name(typed) && std::ranges::any_of(typed, slack::is_letter)) return typed;
  return crdt::Error("expected a network such as 10.0.0.0/8, an address or a host name");
}

crdt::Result<ProxyLayout> lay_out_proxy(const nlohmann::json& sites,
                                        const std::vector<std::string>& private_networks) {
  std::vector<PlacedPeer> peers = placed_peers(sites);
  if (peers.empty()) return crdt::Error("the peer's response lists no peers");
  const auto places = peers | std::views::transform(&PlacedPeer::place);
  if (const std::string clash = slack::sites::clash_between({places.begin(), places.end()});
      !clash.empty())
    return crdt::Error(clash + "; correct site.url on one of them");
  const PlacedPeer own = peers.front();
  ProxyLayout layout{.own = own.name};
  add_served_urls(layout, sites, own.place);
  if (layout.urls.empty()) {
    return crdt::Error(
        "there is no public address for this proxy to serve; set site.name and site.url in this "
        "peer's configuration, or run `muster settings set urls console=https://HOST` with a name "
        "that no site has");
  }
  std::ranges::sort(peers, {},
                    [](const PlacedPeer& one) { return std::tie(one.place.site, one.name); });
  for (const PlacedPeer& peer : peers) {
    if (auto server = direct_server(peer, own, private_networks)) {
      layout.servers.push_back(*std::move(server));
      continue;
    }
    const auto url = parse_base_url(url_of_site(peers, peer.place.site));
    if (peer.place.site == own.place.site || !url || !url->secure) {
      layout.warnings.push_back(crdt::concat("The file leaves out the peer ", peer.name,
                                             ", because ", why_left_out(peer, own.place), "."));
      continue;
    }
    if (!private_networks.empty() && canonical_network(peer.place.host).empty()) {
      layout.warnings.push_back(
          crdt::concat("The file reaches the peer ", peer.name,
                       " through its site's address. --private looks up no names, so add ",
                       peer.place.host, " to it if that is private."));
    }
    const auto known = std::ranges::find(layout.servers, url->text, &ProxyServer::url);
    if (known != layout.servers.end()) {
      known->peers.push_back(peer.name);
    } else {
      layout.servers.push_back(
          {.peers = {peer.name}, .site = peer.place.site, .url = url->text, .is_local = false});
    }
  }
  return layout;
}

}  // namespace node::cli
