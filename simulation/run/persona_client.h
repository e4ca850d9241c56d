// Sends persona requests through the real routes, as Slack, a browser or an operator.
#pragma once

#include <functional>
#include <string>

#include "simulation/cluster/cluster.h"
#include "slack/fake/workspace.h"

namespace simulation {

class PersonaClient {
 public:
  // Called once. The status is 0 if no response came in time.
  using OnResponse = std::function<void(const node::HttpReply&)>;
  // Called once. A step that is not confirmed may still have taken effect.
  using OnEnd = std::function<void(bool confirmed)>;

  PersonaClient(Cluster& cluster, Scheduler& scheduler)
      : cluster_(cluster), scheduler_(scheduler), slack_(cluster.api().slack()) {}

  // REQUIRES a step that is a request.
  void perform(const PersonaStep& step, const OnEnd& on_end);
  // The node on which a step makes its change.
  [[nodiscard]] NodeIndex writer_of(const PersonaStep& step) const;

  void list(NodeIndex node, const OnResponse& then);
  void post_event(NodeIndex node, const std::string& body, bool retry, const OnResponse& then);

 private:
  [[nodiscard]] crdt::WallTime now() const { return kRunBegins + scheduler_.now(); }
  [[nodiscard]] node::HttpRequest from_slack(std::string body);
  void send(NodeIndex node, node::HttpRequest request, Duration timeout, const OnResponse& then);
  void command(const PersonaStep& step, const std::string& text, const OnResponse& then);
  void onboard(const PersonaStep& step, const OnEnd& on_end);
  void submit_pair(const PersonaStep& step, const OnEnd& on_end);
  void consent(const PersonaStep& step, const OnEnd& on_end);

  Cluster& cluster_;
  Scheduler& scheduler_;
  slack::fake::SlackWebApi& slack_;
  slack::fake::SlackWorkspace signer_{kSigningSecret};
  std::uint64_t requests_ = 0;
};

}  // namespace simulation
