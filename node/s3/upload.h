// Uploads a stream of any length as one S3 object, holding one part in memory at a time.
//
// The object appears only when finish() succeeds. A stream that fits in one part takes a single
// request. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/s3/blocking_client.h"

namespace node {

class S3Upload {
 public:
  static constexpr std::size_t kPartsMax = 10'000;     // S3's limit.
  static constexpr std::size_t kPartBytes = 8U << 20;  // S3 requires at least 5 MiB.

  struct Options {
    std::size_t part_bytes = kPartBytes;
    bool exclusive = false;  // Fails with status 412 instead of replacing an object.
    // Receives the id of a multipart upload when it starts, and "" when it has been completed or
    // aborted. S3 keeps the parts of an upload that is neither.
    std::function<void(const std::string& id)> on_id{};
  };

  // Returns a part size that is sufficient for a stream of up to `bytes`.
  [[nodiscard]] static std::size_t part_bytes_for(std::uint64_t bytes);

  // `s3` must outlive the upload.
  S3Upload(BlockingS3Client& s3, S3Object object, Options options)
      : s3_(s3), object_(std::move(object)), options_(std::move(options)) {}
  ~S3Upload();  // Aborts an unfinished upload.

  S3Upload(const S3Upload&) = delete;
  S3Upload& operator=(const S3Upload&) = delete;

  // Neither may be called after a failure.
  [[nodiscard]] S3Result<void> write(std::string_view bytes);
  [[nodiscard]] S3Result<void> finish();

 private:
  [[nodiscard]] S3Result<void> send_part();
  [[nodiscard]] WebRequest final_request(const char* method, std::string body) const;
  void set_id(std::string id);

  BlockingS3Client& s3_;
  const S3Object object_;
  const Options options_;
  std::string id_;  // Empty unless a multipart upload is open.
  std::string part_;
  std::vector<std::string> etags_;
};

}  // namespace node
