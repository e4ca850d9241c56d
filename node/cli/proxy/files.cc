#include "node/cli/proxy/files.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <ranges>
#include <set>

#include "crdt/base/bytes.h"
#include "node/cli/proxy/template.h"
#include "node/config/base_url.h"
#include "node/web/embedded.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/url.h"

namespace node {
std::span<const EmbeddedFile> proxy_templates();
}  // namespace node

namespace node::cli {
namespace {

using Texts = std::vector<std::string>;

// Caddy reaches each other site through an address of its own on loopback.
constexpr std::string_view kBridgeNetwork = "127.0.71.";
constexpr std::string_view kBridgePort = "7180";
constexpr std::string_view kHaproxyTls =
    " ssl crt /etc/haproxy/muster.pem ssl-min-ver TLSv1.2 alpn h2,http/1.1";

bool is_https_url(const std::string& url) { return url.starts_with("https://"); }
std::string name_in_url(const std::string& url) {
  return std::string(slack::authority_of_url(url));
}
std::string host_in_url(const std::string& url) { return parse_base_url(url).value().host; }

// The result begins with a colon.
std::string port_in_url(const std::string& url) {
  const std::string port = name_in_url(url).substr(host_in_url(url).size());
  return !port.empty() ? port : is_https_url(url) ? ":443" : ":80";
}

bool has_other_sites(const ProxyLayout& layout) {
  return !std::ranges::all_of(layout.servers, &ProxyServer::is_local);
}

std::string filled_proxy_file(const char* name, const ProxyLayout& layout, nlohmann::json values) {
  values.update({{"own", layout.own},
                 {"has_sites", has_other_sites(layout)},
                 {"printed", layout.use == ProxyLayout::Use::kPrinted},
                 {"example", layout.use == ProxyLayout::Use::kExample},
                 {"containers", layout.use == ProxyLayout::Use::kContainers}});
  return fill_template(find_file(proxy_templates(), name)->content, values);
}

nlohmann::json caddy_list(const char* name, const char* comment, auto&& servers) {
  Texts slack;
  Texts admin;
  for (const ProxyServer& server : servers) {
    slack.push_back(server.slack);
    admin.push_back(server.admin);
  }
  return {{"list", name},
          {"comment", comment},
          {"slack", ::slack::space_list(slack)},
          {"admin", ::slack::space_list(admin)}};
}

// Adds the lists of servers, and which of them each kind of caller may use.
void add_caddy_lists(nlohmann::json& values, std::vector<ProxyServer> servers, bool has_sites) {
  const auto caller = [](const char* matcher, const char* first, const char* then) {
    return nlohmann::json{{"matcher", matcher}, {"first", first}, {"then", then}};
  };
  nlohmann::json& lists = values["lists"];
  if (!has_sites) {
    lists.push_back(caddy_list("peers", "", servers));
    values["callers"].push_back(caller("", "peers", "peers"));
    return;
  }
  lists.push_back(caddy_list(
      "peers", "Every site has this order, so all choose the same side of a partition.", servers));
  lists.push_back(caddy_list("here", "For the requests that another site passes on.",
                             servers | std::views::filter(&ProxyServer::is_local)));
  std::ranges::stable_partition(servers, &ProxyServer::is_local);
  lists.push_back(caddy_list("nearest", "This site's peers come first.", servers));
  values["callers"] = {caller("@from_site ", "here", "here"),
                       caller("@from_client ", "nearest", "peers")};
}

std::string haproxy_server_options(const ProxyLayout& layout, const ProxyServer& server) {
  if (layout.use == ProxyLayout::Use::kContainers)
    return " resolvers containers init-addr libc,none";
  if (!has_other_sites(layout)) return "";
  // A retry reaches another site only once this site's peers are marked as down.
  if (server.is_local) return " observe layer4 error-limit 1 on-error mark-down";
  std::string options = " backup non-stick init-addr libc,none inter 2s fastinter 2s downinter 2s";
  if (!is_https_url(server.url)) return options;
  const std::string host = host_in_url(server.url);
  return crdt::concat(options, " ssl verify required ca-file @system-ca sni str(", host,
                      ") check-sni ", host, " verifyhost ", host);
}

// Another site's proxy is named like its host, because that name becomes the Host header.
nlohmann::json haproxy_server(const ProxyLayout& layout, const ProxyServer& server) {
  const bool is_proxy = !server.url.empty();
  const std::string name = is_proxy ? name_in_url(server.url) : server.peers.front();
  const std::string proxy = is_proxy ? host_in_url(server.url) + port_in_url(server.url) : "";
  return {{"name", name},
          {"peer_names", ::slack::space_list(server.peers)},
          {"slack", is_proxy ? proxy : server.slack},
          {"admin", is_proxy ? proxy : server.admin},
          {"options", haproxy_server_options(layout, server)},
          {"cookie", server.is_local ? " cookie " + name : ""},
          {"only_for_clients", server.is_local ? "" : " !from_site"}};
}

ProxyLayout example_layout(ProxyLayout::Use use, const std::string& url,
                           const std::map<std::string, std::string>& hosts) {
  ProxyLayout layout{.use = use, .urls = {url}};
  for (const auto& [name, host] : hosts)
    layout.servers.push_back({{name}, host + ":8080", host + ":8081"});
  return layout;
}

}  // namespace

std::string caddy_file(const ProxyLayout& layout) {
  const bool has_sites = has_other_sites(layout);
  nlohmann::json values{{"remotes", nlohmann::json::array()},
                        {"health_timeout", has_sites ? "2s" : "1s"},
                        {"browser_policy", has_sites ? "first" : "cookie muster_peer"}};
  std::vector<ProxyServer> servers = layout.servers;
  for (ProxyServer& server : servers) {
    if (!server.url.empty()) {
      const std::string host =
          crdt::concat(kBridgeNetwork, std::to_string(values["remotes"].size() + 1));
      server.slack = server.admin = crdt::concat(host, ":", kBridgePort);
      values["remotes"].push_back({{"site", server.site},
                                   {"url", server.url},
                                   {"name", name_in_url(server.url)},
                                   {"bridge_host", host},
                                   {"bridge_port", kBridgePort}});
    }
    nlohmann::json entry{{"bridged_admin", server.admin}};
    for (const std::string& peer : server.peers) entry["peers"].push_back({{"peer", peer}});
    values["servers"].push_back(std::move(entry));
  }
  add_caddy_lists(values, std::move(servers), has_sites);
  Texts names;
  for (const std::string& url : layout.urls)
    names.push_back(is_https_url(url) ? name_in_url(url) : url);
  std::set<std::string> plain;
  for (const std::string& url : layout.shared_urls) {
    if (is_https_url(url)) plain.insert("http://" + host_in_url(url));
  }
  values.update({{"names", slack::comma_list(names)},
                 {"shares_names", !plain.empty() && !values["remotes"].empty()},
                 {"plain_shared_names", slack::comma_list(plain)}});
  return filled_proxy_file("caddy", layout, std::move(values));
}

std::string haproxy_file(const ProxyLayout& layout) {
  nlohmann::json values{
      {"slack_socket", "abns@muster-slack" + port_in_url(layout.urls.front()).replace(0, 1, "-")},
      {"secure", std::ranges::all_of(layout.urls, is_https_url) ? " secure" : ""},
      {"check_host", has_other_sites(layout) ? "%[srv_name] hdr X-Muster-Via check" : "muster"}};
  for (const ProxyServer& server : layout.servers) {
    values["servers"].push_back(haproxy_server(layout, server));
    if (server.is_local) values["locals"].push_back(values["servers"].back());
  }
  std::set<std::string> binds;
  for (const std::string& url : layout.urls)
    binds.insert(crdt::concat(port_in_url(url), is_https_url(url) ? kHaproxyTls : ""));
  for (const std::string& bind : binds) values["binds"].push_back({{"bind", bind}});
  return filled_proxy_file("haproxy", layout, std::move(values));
}

std::map<std::string, std::string> shipped_proxy_files() {
  using enum ProxyLayout::Use;
  return {{"Caddyfile", caddy_file(example_layout(kExample, "https://muster.example.com",
                                                  {{"a", "127.0.0.1"}}))},
          {"haproxy.cfg",
           haproxy_file(example_layout(
               kExample, "https://muster.example.com:8443",
               {{"peer-a", "10.0.0.1"}, {"peer-b", "10.0.0.2"}, {"peer-c", "10.0.0.3"}}))},
          {"compose-haproxy.cfg",
           haproxy_file(example_layout(
               kContainers, "http://127.0.0.1:8081",
               {{"muster-0", "muster-0"}, {"muster-1", "muster-1"}, {"muster-2", "muster-2"}}))}};
}

}  // namespace node::cli
