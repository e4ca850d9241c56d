// Performs the lines that change the demo's world: links, processes, Slack outages and alerts.
// The prompt and the browser page share one instance.
#pragma once

#include <string>

#include "crdt/base/result.h"
#include "node/demo/harness/local_cluster.h"
#include "node/demo/prompt/alerts.h"
#include "node/demo/prompt/line.h"
#include "node/demo/prompt/personas.h"
#include "node/demo/prompt/slack.h"

namespace node::cli {

class DemoControls {
 public:
  using Report = crdt::Result<std::string>;  // One line that says what happened.

  DemoControls(LocalCluster& cluster, DemoSlack& slack, DemoPersonas& personas)
      : cluster_(cluster), slack_(slack), personas_(personas) {}

  [[nodiscard]] Report perform(const CutLine& line);
  [[nodiscard]] Report perform(const HealLine& line);
  [[nodiscard]] Report perform(const PeerLine& line);
  [[nodiscard]] Report perform(const OutageLine& line);
  [[nodiscard]] Report perform(const AlertLine& line);

  [[nodiscard]] const DemoAlerts& alerts() const { return alerts_; }

 private:
  LocalCluster& cluster_;
  DemoSlack& slack_;
  DemoPersonas& personas_;
  DemoAlerts alerts_;
};

template <class Line>
concept ControlLine = requires(DemoControls controls, Line line) {
  controls.perform(line);
};

}  // namespace node::cli
