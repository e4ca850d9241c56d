#include "simulation/cluster/proxy.h"

#include <memory>
#include <utility>

#include "slack/base/text/url.h"

namespace simulation {

void check_as_proxy(NodeProcess& process) {
  if (process.running())
    process.request({.method = "GET", .target = "/readyz"}, [](const auto&) {});
}

void pass_probe_on(Cluster& cluster, Scheduler& scheduler, std::optional<NodeIndex> preferred,
                   const slack::HttpCall& probe, const slack::OnHttpResult& on_result) {
  const auto is_answered = std::make_shared<bool>(false);
  const auto answer = [is_answered, on_result](const slack::HttpResult& result) {
    if (!std::exchange(*is_answered, true)) on_result(result);
  };
  scheduler.after(probe.timeout, [answer] { answer({.error = "timed out"}); });
  for (NodeIndex step = 0; preferred && step < cluster.size(); ++step) {
    const NodeIndex to = (*preferred + step) % cluster.size();
    Machine& machine = cluster.machine(to);
    if (!machine.running() || !cluster.placement().is_member(to)) continue;
    return machine.process().request(
        {.method = "GET", .target = probe.url.substr(slack::server_of_url(probe.url).size())},
        [answer](const std::optional<node::HttpReply>& reply) {
          answer({.status = reply ? reply->status : 502, .body = reply ? reply->body : ""});
        });
  }
}

}  // namespace simulation
