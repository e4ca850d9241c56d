// Real peers whose links can be cut, behind a shipped proxy file, with a fake Slack and a phone.
// An alert pages the person in its label `for`, or else the first. Failures throw.
#pragma once

#include <memory>
#include <set>
#include <string>

#include "tests/cluster/cluster.h"
#include "tests/cluster/proxy/shipped_proxy.h"
#include "tests/support/webhook_phone.h"

namespace tests {

class ProxiedTeam {
 public:
  using Peers = std::set<int>;
  enum class Cut { kReset, kSilent };

  // Many pages for one person would be slowed down as a storm.
  static constexpr int kPeople = 20;
  [[nodiscard]] static std::string person(int index) { return "U0PERSON" + std::to_string(index); }

  // Returns when the proxy uses all peers.
  ProxiedTeam(const std::string& file, int peers);

  // Separates `side` from the other peers. The proxy still reaches all.
  void split(const Peers& side, Cut cut);
  // Returns when the proxy uses all peers again.
  void heal();
  // The running peers that pass the check for the preferred side.
  [[nodiscard]] Peers preferred();
  // Sends a few requests on every route, and returns the peers that answered. 0 is a failure.
  [[nodiscard]] Peers peers_in_use();
  void await_traffic_within(const Peers& side);

  // Types `/ir text` as that person.
  [[nodiscard]] node::HttpAnswer type(const std::string& channel, const std::string& text,
                                      int who = 0) const;
  // A request of an operator or a monitor, which works on every peer.
  [[nodiscard]] node::HttpCall api_call(const std::string& path,
                                        const nlohmann::json& body = nullptr) const;

  WebhookPhone phone;
  std::unique_ptr<node::cli::DemoSlack> slack = node::cli::DemoSlack::open().value();
  LocalCluster cluster;
  std::unique_ptr<ShippedProxy> proxy;

 private:
  std::string token_;
  int channels_ = 0;
};

}  // namespace tests
