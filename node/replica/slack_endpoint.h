// Receives Slack's HTTP requests: authenticates them, learns Slack's time from their timestamps,
// and passes them to the router.
#pragma once

#include "node/replica/request_router.h"
#include "slack/inbound/http.h"

namespace node {

class SlackEndpoint {
 public:
  SlackEndpoint(ReplicaCore& core, RequestRouter& router)
      : core_(core), router_(router), verifier_(core.config.signing_secret) {}

  void serve(const crdt::Now& now, const HttpRequest& http);

 private:
  // Counts bad signatures. A timestamp with a valid signature is used even if it was refused as
  // too old or too new, because that reveals a wrong local clock.
  void observe_signature(const crdt::Now& now, const slack::HttpRequest& request,
                         slack::Verdict verdict);

  ReplicaCore& core_;
  RequestRouter& router_;
  slack::Verifier verifier_;
};

}  // namespace node
