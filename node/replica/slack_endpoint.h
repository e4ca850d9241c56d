// Receives Slack's HTTP requests and Socket Mode envelopes: authenticates the former, learns
// Slack's time from their timestamps, and passes them to the router.
#pragma once

#include <optional>
#include <utility>

#include "node/replica/request_router.h"
#include "slack/workspace/inbound/http.h"

namespace node {

class SlackEndpoint {
 public:
  SlackEndpoint(ReplicaCore& core, RequestRouter& router)
      : core_(core),
        router_(router),
        verifier_(core.config.signing_secret, core.config.previous_signing_secret) {}

  // Adopts the signing secrets of `next`. REQUIRES that the core still has the old configuration.
  void reconfigure(const ReplicaConfig& next);
  [[nodiscard]] const std::optional<SignatureCounts>& since_secret_change() const {
    return since_secret_change_;
  }

  void serve(const crdt::Now& now, const HttpRequest& http);
  // Tells the self-test of a refusal, which may be that of a request from Slack.
  void report_refusal(const HttpRequest& http, const slack::Rejection& rejection) const {
    router_.overhear({http.target, http.body, &rejection});
  }

  // These take the requests of node/core/socket_request.h. `why_not_ready` is Health's.
  void serve_envelope(const crdt::Now& now, const HttpRequest& http);
  void serve_probe(const crdt::Now& now, const HttpRequest& http, std::string_view why_not_ready);

  // See Replica::take_slack_time().
  [[nodiscard]] std::optional<crdt::WallTime> take_newest_timestamp() {
    return std::exchange(newest_timestamp_, std::nullopt);
  }

 private:
  // Returns Slack's time as the Socket Mode client knows it, or else the local time.
  crdt::WallTime observe_socket_time(const crdt::Now& now, const HttpRequest& http);

  // Counts bad signatures. A timestamp with a valid signature is used even if it was refused as
  // too old or too new, because that reveals a wrong local clock.
  void observe_signature(const crdt::Now& now, const slack::HttpRequest& request,
                         slack::Verdict verdict);

  ReplicaCore& core_;
  RequestRouter& router_;
  slack::Verifier verifier_;
  std::optional<SignatureCounts> since_secret_change_;
  std::optional<crdt::WallTime> newest_timestamp_;
};

}  // namespace node
