// The parts of the demo that the page shares with the prompt. Use them only on the main thread.
#pragma once

#include "node/demo/harness/local_cluster.h"
#include "node/demo/harness/phone.h"
#include "node/demo/interpreter/session.h"
#include "node/demo/prompt/slack.h"

namespace node::cli {

struct DemoWorld {
  LocalCluster& cluster;
  DemoSlack& slack;
  ClusterBackend& backend;
  DemoSession& session;
  DemoPhone& phone;
};

}  // namespace node::cli
