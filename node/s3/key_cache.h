// Holds temporary AWS keys and fetches new ones on demand.
//
// Their age is measured on the monotonic clock. Concurrent callers share one fetch.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "crdt/base/instant.h"
#include "node/s3/protocol.h"

namespace node {

using OnAwsKeys = std::function<void(const S3Result<AwsKeys>& keys)>;

class AwsKeyCache {
 public:
  using Fetch = std::function<void(OnAwsKeys on_keys)>;

  AwsKeyCache(std::chrono::seconds age_max, Fetch fetch)
      : age_max_(age_max), fetch_(std::move(fetch)) {}

  // Calls `on_keys` once, immediately if the cached keys are recent enough.
  void get(OnAwsKeys on_keys);

  void clear() { keys_.reset(); }
  // Like clear(), and does not keep the result of a running fetch either.
  void restart(std::chrono::seconds age_max) {
    age_max_ = age_max;
    renew_at_ = {};
  }

 private:
  std::chrono::seconds age_max_;
  const Fetch fetch_;
  std::optional<AwsKeys> keys_;
  crdt::Instant renew_at_;
  std::vector<OnAwsKeys> waiting_;  // Not empty during a fetch.
};

}  // namespace node
