#include "node/s3/credentials.h"

#include <utility>

#include "node/s3/instance_profile.h"

namespace node {
namespace {

// EC2 publishes new keys at least five minutes before the old ones expire.
constexpr std::chrono::seconds kInstanceKeysAgeMax{120};

S3Result<AwsKeys> assumed_keys_in(WebResult result) {
  const auto answer = check_aws_response("STS", std::move(result));
  if (!answer) return answer.error();
  return parse_assumed_keys(answer->body);
}

}  // namespace

S3Credentials::S3Credentials(boost::asio::io_context& io, const S3Config& config, WebClient& web)
    : config_(config),
      web_(web),
      instance_(kInstanceKeysAgeMax,
                [this](OnAwsKeys done) {
                  fetch_instance_keys(*metadata_web_, config_.metadata_endpoint, std::move(done));
                }),
      reader_(config.role.duration / 2,
              [this](OnAwsKeys done) { assume(config_.role.read_arn, std::move(done)); }),
      writer_(config.role.duration / 2,
              [this](OnAwsKeys done) { assume(config_.role.arn, std::move(done)); }) {
  restart(io);
}

void S3Credentials::restart(boost::asio::io_context& io) {
  for (AwsKeyCache* role : {&reader_, &writer_}) role->restart(config_.role.duration / 2);
  if (!config_.metadata_endpoint.empty() && !metadata_web_) {
    metadata_web_ = std::make_unique<WebClient>(io, WebClient::Options{});
  }
}

AwsKeyCache* S3Credentials::base_cache() {
  return config_.metadata_endpoint.empty() ? nullptr : &instance_;
}

AwsKeyCache* S3Credentials::cache_for(S3Access access) {
  if (access == S3Access::kRead && !config_.role.read_arn.empty()) return &reader_;
  return config_.role.arn.empty() ? base_cache() : &writer_;
}

void S3Credentials::get_from(AwsKeyCache* cache, OnAwsKeys on_keys) const {
  if (cache == nullptr) return on_keys(config_.keys);
  cache->get(std::move(on_keys));
}

void S3Credentials::get(S3Access access, OnAwsKeys on_keys) {
  get_from(cache_for(access), std::move(on_keys));
}

bool S3Credentials::discard(S3Access access) {
  AwsKeyCache* cache = cache_for(access);
  if (cache != nullptr) cache->clear();
  return cache != nullptr;
}

void S3Credentials::assume(const std::string& arn, OnAwsKeys on_keys) {
  const auto on_answer = [this, arn, on_keys](WebResult result) {
    const auto keys = assumed_keys_in(std::move(result));
    if (keys) return on_keys(keys);
    instance_.clear();
    // The status is dropped, because callers would take 404 for a missing object.
    on_keys(
        S3Failure{"cannot assume " + arn + ": " + keys.error().message,
                  keys.error().temporary || (keys.error().stale_keys && base_cache() != nullptr)});
  };
  get_from(base_cache(),
           [this, arn, on_answer, on_keys = std::move(on_keys)](const S3Result<AwsKeys>& base) {
             if (!base) return on_keys(base);
             web_.send(assume_role_request(config_, arn, *base), on_answer);
           });
}

}  // namespace node
