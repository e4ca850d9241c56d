// Builds S3 and STS requests and interprets their responses. Performs no I/O.
//
// libcurl computes the signature, but version 7.88 neither encodes the path nor adds the
// x-amz-content-sha256 header that S3 requires. The builders do both.
#pragma once

#include <boost/system/result.hpp>
#include <cstdint>
#include <map>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"
#include "node/core/s3_config.h"
#include "node/net/web_request.h"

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
  int status = 0;           // The HTTP status, or 0 without a response.
};

// Query parameters. The map sorts them, as the signature requires.
using S3Query = std::map<std::string, std::string>;

struct S3Entry {
  std::string key;
  std::uint64_t bytes = 0;
  std::string etag{};

  bool operator==(const S3Entry&) const = default;
};

// One page of a ListObjectsV2 response.
struct S3Page {
  std::vector<S3Entry> entries;
  std::string next;  // The continuation token. Empty on the last page.
};

template <class T>
using S3Result = boost::system::result<T, S3Failure>;

// Called by S3Result::value() on a failure.
[[noreturn]] inline void throw_exception_from_error(const S3Failure& failure,
                                                    const boost::source_location&) {
  throw std::runtime_error(failure.message);
}

[[nodiscard]] bool is_bucket_name(std::string_view text);

// Whether `text` is not empty and is safe to use as a credential in a header.
[[nodiscard]] bool is_credential(std::string_view text);

// Parses "s3://bucket/key". As in the AWS CLI, the key is literal and not percent-encoded.
[[nodiscard]] crdt::Result<S3Object> parse_s3_url(std::string_view url);

// Uses path style regardless of the setting if the bucket name is not a single DNS label.
[[nodiscard]] std::string object_url(const S3Config& config, const S3Object& object,
                                     const S3Query& query = {});

// Prepares `request` for signing. REQUIRES that its body is final.
void add_aws_signing(WebRequest& request, std::string_view service, const std::string& region,
                     const AwsKeys& keys);

[[nodiscard]] WebRequest assume_role_request(const S3Config& config, const std::string& arn,
                                             const AwsKeys& keys);
[[nodiscard]] S3Result<AwsKeys> parse_assumed_keys(std::string_view xml);

[[nodiscard]] S3Result<S3Page> parse_listing(std::string_view xml);
[[nodiscard]] S3Result<std::string> parse_upload_id(std::string_view xml);

// Builds the body of CompleteMultipartUpload from the ETags of parts 1, 2, ...
[[nodiscard]] std::string completion_body(const std::vector<std::string>& etags);
// S3 can report a failed completion in the body of a response with status 200.
[[nodiscard]] S3Result<void> check_completion(std::string_view xml);

// Returns the response if its status is 200 or 204. `service` names the server in the failure.
[[nodiscard]] S3Result<HttpAnswer> check_aws_response(std::string_view service, WebResult result);

}  // namespace node
