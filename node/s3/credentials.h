// Provides the keys that sign S3 requests: the static ones, or those of an assumed role.
//
// A role session is created on demand and used for half of its duration, measured on the monotonic
// clock. Concurrent callers share one STS request. WebClient's threading rules apply.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "crdt/base/instant.h"
#include "node/net/web_client.h"
#include "node/s3/protocol.h"

namespace node {

class S3Credentials {
 public:
  using OnKeys = std::function<void(const S3Result<AwsKeys>& keys)>;

  // Both arguments must outlive this object.
  S3Credentials(const S3Config& config, WebClient& web) : config_(config), web_(web) {}

  // Calls `on_keys` once, immediately if valid keys are available.
  void get(OnKeys on_keys);

  // Makes the next get() create a new session.
  void end_session() { session_.reset(); }

 private:
  void finish_renewal(WebResult result);

  const S3Config& config_;
  WebClient& web_;
  std::optional<AwsKeys> session_;
  crdt::Instant renew_at_;
  std::vector<OnKeys> waiting_;  // Not empty while an STS request is in flight.
};

}  // namespace node
