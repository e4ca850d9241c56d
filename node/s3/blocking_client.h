// A blocking wrapper around S3Client for command-line tools. Never use it in a peer's process.
//
// It repeats a request that fails temporarily. Not thread-safe.
#pragma once

#include <boost/asio/io_context.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "node/s3/client.h"

namespace node {

class BlockingS3Client {
 public:
  static constexpr int kAttemptsMax = 3;
  static constexpr std::chrono::milliseconds kRetryDelay{500};  // Grows with each attempt.
  static constexpr int kPagesMax = 1'000;                       // A million objects.

  // Makes no request.
  [[nodiscard]] static crdt::Result<std::unique_ptr<BlockingS3Client>> open(const S3Config& config);

  [[nodiscard]] S3Result<HttpAnswer> call(const S3Object& object, const S3Query& query,
                                          const WebRequest& request);

  // Deletes an object, or the upload that `query` names.
  [[nodiscard]] S3Result<void> remove(const S3Object& object, const S3Query& query = {});

  // Visits the objects whose keys start with `prefix.key`.
  [[nodiscard]] S3Result<void> list(const S3Object& prefix,
                                    const std::function<void(const S3Entry&)>& visit);

  // Replaces the contents of the regular file `descriptor` with the object, in constant memory.
  // Passes the number of bytes so far to `on_progress`.
  [[nodiscard]] S3Result<void> download(const S3Object& object, int descriptor,
                                        const std::function<void(std::uint64_t)>& on_progress);

 private:
  BlockingS3Client() = default;

  [[nodiscard]] S3Result<HttpAnswer> call_once(const S3Object& object, const S3Query& query,
                                               WebRequest request);

  boost::asio::io_context io_;
  std::unique_ptr<S3Client> client_;
};

}  // namespace node
