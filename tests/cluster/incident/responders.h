// People who run an incident in one channel of the fake Slack, which three peer processes serve.
// The peers' links and their access to Slack's Web API can be cut. Peers are numbered from 1.
// Failures throw.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "node/demo/harness/relay.h"
#include "node/demo/prompt/slack.h"
#include "tests/cluster/cluster.h"

namespace tests {

class Responders {
 public:
  using Messages = std::vector<slack::fake::ChannelMessage>;

  static constexpr const char* kChannel = "CCHECKOUT";

  explicit Responders(const std::string& channel_name);

  [[nodiscard]] LocalCluster& cluster() { return cluster_; }
  void add_user(const std::string& id, const std::string& real_name);
  // Runs `muster config set` and waits until all peers have the value.
  void configure(const std::string& key, const std::string& json);
  // While Slack is down, its Web API refuses connections. Requests still reach the peers.
  void set_slack_down(bool down);

  // These return once all peers that can reach each other have the same state.
  void type(int peer, const std::string& user, const std::string& command);
  void press(int peer, const std::string& user, const std::string& button,
             const std::string& channel = kChannel);
  void settle();

  // These cause events, which Slack sends to any peer. say() returns the message's ts.
  std::string say(const std::string& user, const std::string& text);
  void pin(const std::string& user, const std::string& ts);

  // The app's messages in a channel or a user's DM. Ephemeral messages are left out.
  [[nodiscard]] Messages posted(const std::string& channel) const;
  [[nodiscard]] Messages direct_messages(const std::string& user) const;
  [[nodiscard]] Messages boards() const;
  [[nodiscard]] Messages notices() const;

  // The reply to a command that changes nothing, as JSON text.
  [[nodiscard]] std::string ask(int peer, const std::string& user, const std::string& command);
  // The running peer that has posted the most notices.
  [[nodiscard]] int notifying_peer();

  void await(const std::string& what, const std::function<bool()>& condition);
  void await_board(const std::string& text);
  void await_notice(const std::string& text);

 private:
  std::string deliver(int peer, const std::string& body);
  [[nodiscard]] std::string open_lane();

  std::unique_ptr<node::cli::DemoSlack> slack_ = node::cli::DemoSlack::open().value();
  node::cli::Relay relay_;
  std::uint16_t lane_ = 0;
  LocalCluster cluster_ = start_listed(open_lane());
};

// The messages whose blocks contain `text`.
[[nodiscard]] Responders::Messages containing(Responders::Messages messages, std::string_view text);

// Requests carry whole seconds. What happens after this call is later than all that came before.
void wait_for_next_second();

}  // namespace tests
