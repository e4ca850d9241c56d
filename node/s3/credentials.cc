#include "node/s3/credentials.h"

#include <utility>

#include "node/os/clock.h"

namespace node {

void S3Credentials::get(OnKeys on_keys) {
  if (config_.role.arn.empty()) return on_keys(config_.keys);
  const crdt::Instant now = read_clock().steady;
  if (session_ && now < renew_at_) return on_keys(*session_);
  waiting_.push_back(std::move(on_keys));
  if (waiting_.size() > 1) return;
  session_.reset();
  renew_at_ = now + config_.role.duration / 2;
  web_.send(assume_role_request(config_),
            [this](WebResult result) { finish_renewal(std::move(result)); });
}

void S3Credentials::finish_renewal(WebResult result) {
  const auto answer = check_aws_response("STS", std::move(result));
  const auto keys = answer ? parse_assumed_keys(answer->body) : S3Result<AwsKeys>(answer.error());
  if (keys) session_ = *keys;
  for (const OnKeys& on_keys : std::exchange(waiting_, {})) on_keys(keys);
}

}  // namespace node
