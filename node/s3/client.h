// An asynchronous client for S3-compatible object stores.
//
// GET and HEAD requests use the read-only role if one is configured, so callers choose no role.
// Each callback runs exactly once, never from within the call that takes it. Callers limit their
// own concurrency and decide on retries. WebClient's threading rules apply.
#pragma once

#include <boost/asio/io_context.hpp>
#include <chrono>
#include <functional>
#include <memory>
#include <string>

#include "node/net/web_client.h"
#include "node/s3/credentials.h"
#include "node/s3/protocol.h"

namespace node {

// Fails unless the store confirmed an uploaded object or part with an ETag.
[[nodiscard]] S3Result<HttpAnswer> check_stored(S3Result<HttpAnswer> result);

class S3Client {
 public:
  static constexpr std::chrono::seconds kTimeout{60};  // Enough for 20 MB at 3 Mbit/s.
  // A request with a body gets the time to send it at this rate in addition.
  static constexpr std::size_t kUploadBytesPerSecondMin = 100'000;

  using OnResult = std::function<void(S3Result<HttpAnswer> result)>;

  // Makes no request.
  [[nodiscard]] static crdt::Result<std::unique_ptr<S3Client>> open(boost::asio::io_context& io,
                                                                    const S3Config& config);

  // Applies to later requests. The proxy and the certificate authorities stay.
  void reconfigure(boost::asio::io_context& io, const S3Config& config);

  // Succeeds only if the store confirms the object with status 200 and an ETag.
  void put(const S3Object& object, std::string content_type, std::string body, OnResult on_result);

  // Fails if the object is larger than `bytes_max`.
  void get(const S3Object& object, std::size_t bytes_max, OnResult on_result);

  // Signs and sends any idempotent request. Its URL is replaced.
  void send(const S3Object& object, const S3Query& query, WebRequest request, OnResult on_result);

  // The bucket of the backups and the logs, or "".
  [[nodiscard]] const std::string& private_bucket() const { return config_.backup.bucket; }

 private:
  S3Client(boost::asio::io_context& io, const S3Config& config, const TlsTrust& trust);

  [[nodiscard]] S3Result<HttpAnswer> finish(S3Access access, WebResult result);

  S3Config config_;
  WebClient web_;
  S3Credentials credentials_;
};

}  // namespace node
