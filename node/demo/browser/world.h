// The parts of the demo that the page shares with the prompt. Use them only on the main thread.
#pragma once

#include "node/demo/harness/local_cluster.h"
#include "node/demo/harness/phone.h"
#include "node/demo/prompt/controls.h"
#include "node/demo/prompt/personas.h"
#include "node/demo/prompt/slack.h"

namespace node::cli {

struct DemoWorld {
  LocalCluster& cluster;
  DemoSlack& slack;
  DemoPersonas& personas;
  DemoControls& controls;
  DemoPhone& phone;
};

}  // namespace node::cli
