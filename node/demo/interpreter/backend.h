// What the interpreter needs from the world in which a scenario runs. One implementation has real
// processes, and the other the simulator's machines. Peers are numbered from 1.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <utility>

#include "crdt/base/instant.h"
#include "crdt/base/result.h"
#include "node/core/effects.h"
#include "node/core/event.h"
#include "node/demo/interpreter/phone_network.h"
#include "node/demo/language/situation.h"
#include "slack/fake/web_api.h"

namespace node::cli {

// Enough for the lines of a Slack user.
class ChatBackend {
 public:
  using Workspace = slack::fake::SlackWebApi;
  using Done = crdt::Result<void>;

  // Longer than the pauses with which a peer keeps to Slack's rate limits.
  static constexpr std::chrono::seconds kLull{3};

  virtual ~ChatBackend() = default;

  [[nodiscard]] virtual crdt::Now now() = 0;
  // Lets time pass. Returns false if the run is interrupted.
  [[nodiscard]] virtual bool pause(std::chrono::milliseconds time) = 0;

  // Runs `action` on the fake Slack, and then sends the events that it has left there.
  virtual void with_slack(const std::function<void(Workspace&)>& action) = 0;
  [[nodiscard]] virtual bool is_slack_down() = 0;
  [[nodiscard]] virtual std::string signing_secret() = 0;
  // The files ann.jpg, beach.jpg and siren.jpg, which a peer must store unchanged.
  [[nodiscard]] virtual std::map<std::string, std::string> photos() = 0;

  [[nodiscard]] virtual Done require_running(int peer) = 0;
  // Waits for the response. An admin request is the operator's, unless it has a credential or
  // comes from a browser.
  [[nodiscard]] virtual crdt::Result<HttpReply> send(int peer, HttpRequest request) = 0;

  [[nodiscard]] Done require_slack();
  // Returns whether `condition` has come true in time. Fails only if the run is interrupted.
  [[nodiscard]] crdt::Result<bool> await(const std::function<bool()>& condition,
                                         std::chrono::milliseconds timeout);
  // Waits until `view` has not changed for kLull, unless it keeps changing.
  void await_lull(const std::function<std::string()>& view);
};

// The interpreter asks only for changes that Situation::after() allows.
class ClusterBackend : public ChatBackend {
 public:
  // The error names what this back end cannot do.
  [[nodiscard]] virtual Done require_support(const DemoLine& line) = 0;

  [[nodiscard]] virtual Done control(int peer, PeerAction action) = 0;
  // A cut of both directions resets their connections, unless it is unnoticed. Any other cut
  // holds the bytes.
  virtual void set_link(int a, int b, const LinkSituation& there, const LinkSituation& back) = 0;
  [[nodiscard]] virtual Done set_clock(int peer, std::chrono::seconds ahead) = 0;
  [[nodiscard]] virtual Done set_disk_full(int peer, bool is_full) = 0;
  [[nodiscard]] virtual Done set_slack_down(bool is_down) = 0;
  // Names the peers' site. Its loss concerns only its address, because control() ends the peers.
  [[nodiscard]] virtual Done set_site(const std::string& name, const SiteSituation& site) = 0;
  // Gives the peers a provider, through `peer` if it takes a request. `form` has the settings.
  [[nodiscard]] virtual Done set_provider(int peer, const std::string& name,
                                          const nlohmann::json& form) = 0;
  // Drains or activates `member` through `peer`, with the operator's key.
  [[nodiscard]] virtual Done set_draining(int peer, int member, bool is_draining) = 0;
  // Joins a new peer, and does not start it.
  [[nodiscard]] virtual Done join(int peer, int sponsor) = 0;
  // Changes the roster, and does not stop the leaver.
  [[nodiscard]] virtual Done remove(const RemovePeerLine& line) = 0;

  // Whether one of Slack's events is on its way to a peer.
  [[nodiscard]] virtual bool is_sending_events() = 0;
  [[nodiscard]] virtual std::string status_page_url() = 0;
  // The servers of the fake providers.
  [[nodiscard]] virtual std::string phones_url() = 0;
  [[nodiscard]] virtual std::string mail_url() = 0;
  virtual void with_phones(const std::function<void(PhoneNetwork&)>& action) = 0;

  // What happens by itself while time passes. It returns when it is due again, and must not pause.
  using Routine = std::function<std::optional<crdt::Instant>()>;
  void set_routine(Routine routine) { routine_ = std::move(routine); }
  std::optional<crdt::Instant> run_routine() { return routine_ ? routine_() : std::nullopt; }

 private:
  Routine routine_;
};

// Returns the request in which Slack sends an event, a command or an interaction, signed now.
[[nodiscard]] HttpRequest request_from_slack(ChatBackend& backend, std::string body);

}  // namespace node::cli
