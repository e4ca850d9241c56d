// Builds S3 and STS requests and interprets their responses. Performs no I/O.
//
// libcurl computes the signature, but version 7.88 neither encodes the path nor adds the
// x-amz-content-sha256 header that S3 requires. The builders do both.
#pragma once

#include <boost/system/result.hpp>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "node/net/web_request.h"
#include "node/s3/config.h"

namespace node {

struct S3Object {
  std::string bucket;
  std::string key;

  bool operator==(const S3Object&) const = default;
};

struct S3Failure {
  std::string message;      // Contains no credentials and no object key.
  bool temporary = false;   // A later attempt may succeed without a configuration change.
  bool stale_keys = false;  // The store does not recognize the keys, or they have expired.
};

template <class T>
using S3Result = boost::system::result<T, S3Failure>;

[[nodiscard]] bool is_bucket_name(std::string_view text);

// Whether `text` is not empty and is safe to use as a credential in a header.
[[nodiscard]] bool is_credential(std::string_view text);

// Parses "s3://bucket/key". As in the AWS CLI, the key is literal and not percent-encoded.
[[nodiscard]] crdt::Result<S3Object> parse_s3_url(std::string_view url);

// Uses path style regardless of the setting if the bucket name is not a single DNS label.
[[nodiscard]] std::string object_url(const S3Config& config, const S3Object& object);

// Prepares `request` for signing. REQUIRES that its body is final.
void add_aws_signing(WebRequest& request, std::string_view service, const std::string& region,
                     const AwsKeys& keys);

[[nodiscard]] WebRequest assume_role_request(const S3Config& config);
[[nodiscard]] S3Result<AwsKeys> parse_assumed_keys(std::string_view xml);

// Returns the response if its status is 200. `service` names the server in the failure.
[[nodiscard]] S3Result<HttpAnswer> check_aws_response(std::string_view service, WebResult result);

}  // namespace node
