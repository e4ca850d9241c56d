// The operated shop on three sites, a, b and c. Each has one peer, and a proxy that can fail.
#pragma once

#include <array>

#include "slack/base/text/url.h"
#include "slack/domain/sites/place.h"
#include "tests/node/replica/self/operated_shop.h"

namespace tests::paging {

class SitedShop : public OperatedShop {
 public:
  static constexpr const char* kShared = "https://shared.muster.test";

  [[nodiscard]] static std::string host_of(std::size_t site) {
    return std::string(1, static_cast<char>('a' + site)) + ".muster.test";
  }
  [[nodiscard]] static std::string url_of(std::size_t site) { return "https://" + host_of(site); }

  // A shared name points at the site `shared_at`.
  explicit SitedShop(bool has_sites = true, bool has_shared = false) : OperatedShop(kOlgaUsesNtfy) {
    own_address = [this](const Request& one) { return forward(one); };
    for (std::size_t peer = 0; peer < 3; ++peer) {
      configure(peer, [&](slack::AppSettings& app) {
        app.public_url.clear();
        app.of<slack::oncall::PagingSettings>().public_url.clear();
        app.console_url = has_shared ? kShared : "http://127.0.0.1:8081";
        app.of<slack::sites::Place>() = {has_sites ? host_of(peer).substr(0, 1) : "",
                                         has_sites ? url_of(peer) : "", "10.0.0.1",
                                         "127.0.0.1:8080", "127.0.0.1:8081"};
      });
    }
  }

  void configure(std::size_t peer, const std::function<void(slack::AppSettings&)>& change) {
    change(cluster.config(peer).app);
    cluster.driver(peer).reconfigure(cluster.config(peer));
  }

  void go_dark(std::size_t site) {
    cluster.crash(site);
    is_proxy_down.at(site) = true;
  }
  void come_back(std::size_t site) {
    cluster.start(site);
    is_proxy_down.at(site) = false;
  }

  // Each address's state, in the order of the sites.
  std::vector<std::string> states(std::size_t peer = 0) {
    std::vector<std::string> all;
    const json sites = read("//sites", {.peer = peer});
    for (const json& address : sites.at("addresses")) all.push_back(address.at("state"));
    return all;
  }
  // The codes of the findings about addresses. That of a problem begins with "!".
  std::vector<std::string> findings(std::size_t peer = 0) {
    std::vector<std::string> codes;
    const json report = read("/self-alerts/warnings", {.peer = peer});
    for (const json& one : report.at("warnings")) {
      const std::string code = one.at("code");
      if (code.ends_with("-address")) codes.push_back((one.at("urgent") == true ? "!" : "") + code);
    }
    return codes;
  }
  // Pages Ann, resolves the alert, and returns the addresses of the buttons that she got.
  std::vector<std::string> links_of_new_page(std::size_t peer) {
    const std::string key = "Disk" + std::to_string(++pages_);
    trigger(key, "error", peer);
    wait(3s);
    std::vector<std::string> urls;
    for (const Request& one : requests) {
      if (one.to != "ann" || !one.text().contains(key)) continue;
      const json body = json::parse(one.call.body);
      for (const json& action : body.at("actions"))
        urls.emplace_back(slack::server_of_url(action.value("url", "")));
    }
    recover(key, peer);
    return urls;
  }
  // A request that comes through the site's proxy.
  node::HttpReply through(std::size_t site, node::HttpRequest http) {
    http.listener = node::Listener::kAdmin;
    if (http.host.empty()) http.host = host_of(site);
    while (!cluster.running(site % 3)) ++site;
    return cluster.ask(site % 3, std::move(http));
  }

  std::array<bool, 3> is_proxy_down{};
  std::size_t shared_at = 0;
  // Returns a result in place of the proxy's, for a request from that peer to that site.
  std::function<std::optional<slack::HttpResult>(std::size_t peer, std::size_t site)> intercept;
  int probes = 0;

 private:
  slack::HttpResult forward(const Request& one) {
    ++probes;
    const std::string& url = one.call.url;
    const std::size_t site =
        url.starts_with(kShared) ? shared_at : static_cast<std::size_t>(url.at(8) - 'a');
    if (const auto result = intercept ? intercept(one.peer, site) : std::nullopt) return *result;
    if (is_proxy_down.at(site)) return {.error = kTimedOut};
    const node::HttpReply reply =
        through(site, {.method = one.call.method, .target = url.substr(url.find('/', 8))});
    return {.status = reply.status, .body = reply.body};
  }

  int pages_ = 0;
};

}  // namespace tests::paging
