// Performs the effects that leave a node: link traffic, dials, calls to Slack, downloads, webhooks
// and pages. It also plays DNS for the seed address.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "node/core/effects.h"
#include "node/core/event.h"
#include "simulation/cluster/api_network.h"
#include "simulation/cluster/network.h"
#include "simulation/cluster/placement.h"
#include "simulation/cluster/webhook_receiver.h"
#include "simulation/core/trace.h"

namespace simulation {

class Outbound {
 public:
  // The process whose effects are being performed.
  struct Caller {
    NodeIndex node = 0;
    std::uint64_t epoch = 0;
    Duration commit_wait{};                      // How long the effects waited for their commit.
    std::function<void(node::Event)> on_result;  // Gets the results of calls and failed dials.
  };
  using Pager = std::function<void(NodeIndex, const slack::HttpCall&, slack::OnHttpResult)>;

  // All arguments must outlive this object.
  Outbound(const Options& options, Scheduler& scheduler, Trace& trace, Coverage& coverage,
           Network& network, NetworkUser& hosts, const Placement& placement)
      : options_(options),
        scheduler_(scheduler),
        trace_(trace),
        network_(network),
        hosts_(hosts),
        placement_(placement),
        api_(options, scheduler, coverage),
        webhooks_(options, scheduler) {}

  [[nodiscard]] ApiNetwork& api() { return api_; }
  [[nodiscard]] const WebhookReceiver& webhooks() const { return webhooks_; }
  // `pager` gets the remaining requests and mails whose URL begins with `url`, in place of
  // webhooks().
  void set_pager(std::string url, Pager pager) {
    pager_url_ = std::move(url);
    pager_ = std::move(pager);
  }
  // `tracker` gets the requests to slack::fake::kTrackerUrl.
  void set_tracker(Pager tracker) { tracker_ = std::move(tracker); }
  // `proxies` gets the probes of public addresses.
  void set_proxies(Pager proxies) { proxies_ = std::move(proxies); }
  // `slack` answers the calls to Slack at once, in place of api().
  using Slack = std::function<node::ApiAnswer(NodeIndex, const node::ApiCall&)>;
  void set_slack(Slack slack) { slack_ = std::move(slack); }
  [[nodiscard]] std::uint64_t tracker_requests() const { return tracker_requests_; }

  // Traces and performs all of `effects` except its replies and notices, which it leaves intact.
  void perform(const Caller& caller, node::Effects& effects);

 private:
  void perform_on_links(const Caller& caller, node::Effects& effects);
  void perform_calls(const Caller& caller, node::Effects& effects);
  void dial(const Caller& caller, const std::string& address);
  [[nodiscard]] std::vector<NodeIndex> resolve_seed() const;
  void trace_step(const Caller& caller, std::string_view what, std::string_view bytes);

  const Options& options_;
  Scheduler& scheduler_;
  Trace& trace_;
  Network& network_;
  NetworkUser& hosts_;
  const Placement& placement_;
  ApiNetwork api_;
  WebhookReceiver webhooks_;
  std::string pager_url_;
  Pager pager_;
  Pager tracker_;
  Pager proxies_;
  Slack slack_;
  std::uint64_t tracker_requests_ = 0;
};

}  // namespace simulation
