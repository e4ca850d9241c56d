// Provides the keys that sign S3 requests.
//
// The base keys are static, or those of the EC2 instance profile. If roles are configured, the base
// keys only assume them. A role's session is created on demand and used for half of its duration,
// so a process that only reads never assumes the read-write role. WebClient's threading rules
// apply.
#pragma once

#include <boost/asio/io_context.hpp>
#include <memory>
#include <string>

#include "node/net/web_client.h"
#include "node/s3/key_cache.h"

namespace node {

enum class S3Access { kRead, kWrite };

class S3Credentials {
 public:
  // All arguments must outlive this object.
  S3Credentials(boost::asio::io_context& io, const S3Config& config, WebClient& web);

  S3Credentials(const S3Credentials&) = delete;
  S3Credentials& operator=(const S3Credentials&) = delete;

  // Calls `on_keys` once, immediately if valid keys are available.
  void get(S3Access access, OnAwsKeys on_keys);

  // Call it after the configuration has changed.
  void restart(boost::asio::io_context& io);

  // Makes the next get() fetch new keys. Returns false if the keys are static.
  bool discard(S3Access access);

 private:
  // Each returns nullptr for static keys.
  [[nodiscard]] AwsKeyCache* base_cache();
  [[nodiscard]] AwsKeyCache* cache_for(S3Access access);

  void get_from(AwsKeyCache* cache, OnAwsKeys on_keys) const;
  void assume(const std::string& arn, OnAwsKeys on_keys);

  const S3Config& config_;
  WebClient& web_;
  std::unique_ptr<WebClient> metadata_web_;  // Has no proxy. Null until it is needed.
  AwsKeyCache instance_;
  AwsKeyCache reader_;
  AwsKeyCache writer_;
};

}  // namespace node
