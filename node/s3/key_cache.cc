#include "node/s3/key_cache.h"

#include "node/os/clock.h"

namespace node {

void AwsKeyCache::get(OnAwsKeys on_keys) {
  const crdt::Instant now = read_clock().steady;
  if (keys_ && now < renew_at_) return on_keys(*keys_);
  waiting_.push_back(std::move(on_keys));
  if (waiting_.size() > 1) return;
  keys_.reset();
  renew_at_ = now + age_max_;
  fetch_([this](const S3Result<AwsKeys>& keys) {
    if (keys) keys_ = *keys;
    for (const OnAwsKeys& waiter : std::exchange(waiting_, {})) waiter(keys);
  });
}

}  // namespace node
