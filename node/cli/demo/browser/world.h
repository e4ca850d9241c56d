// The parts of the demo that the page shares with the prompt. Use them only on the main thread.
#pragma once

#include "node/cli/demo/controls.h"
#include "node/cli/demo/personas.h"
#include "node/cli/demo/slack.h"
#include "node/cli/harness/demo_cluster.h"

namespace node::cli {

struct DemoWorld {
  DemoCluster& cluster;
  DemoSlack& slack;
  DemoPersonas& personas;
  DemoControls& controls;
};

}  // namespace node::cli
