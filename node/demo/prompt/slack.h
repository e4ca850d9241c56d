// The fake Slack on a loopback port, for the demo, tests and benchmarks. It serves the Web API,
// avatars, files, the consent page and Socket Mode, and delivers its events to peers.
//
// It runs on its own thread. Methods are thread-safe, but must not be called from its callbacks.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "node/core/event.h"
#include "node/demo/harness/consent.h"
#include "slack/fake/web_api.h"

namespace node::cli {

// The app's credentials in the fake Slack. They protect nothing.
inline constexpr const char* kDemoToken = "xoxb-pretend";
inline constexpr const char* kDemoAppToken = "xapp-pretend";
inline constexpr const char* kDemoClientId = "1.2";
inline constexpr const char* kDemoClientSecret = "pretend-oauth-secret";

// Writes the client secret into `folder` and returns the settings with which a peer uses it.
[[nodiscard]] crdt::Result<nlohmann::json> write_oauth_settings(const std::string& folder,
                                                                const std::string& public_url);

class DemoSlack {
 public:
  using Workspace = slack::fake::SlackWebApi;

  // The first workspace accepts kDemoToken. User ids must be unique across workspaces. Port 0
  // selects a free port.
  [[nodiscard]] static crdt::Result<std::unique_ptr<DemoSlack>> open(
      const std::vector<std::string>& teams = {Workspace::kTeam}, std::uint16_t port = 0);
  ~DemoSlack();

  DemoSlack(const DemoSlack&) = delete;
  DemoSlack& operator=(const DemoSlack&) = delete;

  [[nodiscard]] std::string url() const;  // "http://127.0.0.1:40117/api/"

  // Runs `action` on a workspace between two requests, then sends the events that it caused.
  void with(const std::function<void(Workspace&)>& action, std::size_t workspace = 0);

  // Socket Mode, which accepts kDemoAppToken. While a peer is connected, events go over it.
  [[nodiscard]] std::size_t socket_connections() const;
  // Sends the body of a request to the next connected peer. Returns the envelope id, or an empty
  // string if no peer is connected.
  [[nodiscard]] std::string send_over_socket(const std::string& body);
  // The response in an envelope's acknowledgement, which may be empty. Nothing until it arrives.
  [[nodiscard]] std::optional<std::string> socket_response(const std::string& envelope) const;

  // Each later event goes to one of these loopback ports. Until then, events are discarded.
  void send_events_to(const std::vector<std::uint16_t>& ports, const std::string& signing_secret);
  [[nodiscard]] bool sending_events() const;

  // While Slack is down, its port refuses connections and its events wait.
  [[nodiscard]] crdt::Result<void> set_down(bool down);
  [[nodiscard]] bool is_down() const;

  // Calls `filter` for each request. If it returns false, the request has no effect and no answer.
  using Filter = std::function<bool(const HttpRequest&)>;
  void filter_requests(Filter filter);

  // Follows a consent link as `user`.
  [[nodiscard]] static crdt::Result<void> consent(const std::string& user,
                                                  const ConsentRoute& route);

  // Sets or clears a status. Returns the body of its event for the caller to deliver.
  [[nodiscard]] std::string status_event(const std::string& user, const std::string& emoji);

  [[nodiscard]] slack::fake::SlackUser profile(const std::string& user) const;

  // The modal that the user sees, or null.
  [[nodiscard]] nlohmann::json modal(const std::string& user) const;

  // Submits that modal. `send` takes the body to a peer. Returns any error that the user sees.
  using Send = std::function<crdt::Result<HttpAnswer>(const std::string& body)>;
  [[nodiscard]] crdt::Result<void> submit_modal(const std::string& user,
                                                const slack::fake::ModalInput& input,
                                                const Send& send);

  // The messages in a channel of the first workspace, oldest first.
  [[nodiscard]] std::vector<slack::fake::ChannelMessage> messages(const std::string& channel) const;

 private:
  struct Impl;
  DemoSlack();
  std::unique_ptr<Impl> impl_;
};

}  // namespace node::cli
