#include "node/s3/blocking_client.h"

#include <unistd.h>

#include <boost/asio/executor_work_guard.hpp>
#include <cerrno>
#include <cstring>
#include <optional>
#include <thread>
#include <utility>

namespace node {
namespace {

S3Result<HttpAnswer> with_s3_retries(const std::function<S3Result<HttpAnswer>()>& attempt) {
  for (int count = 1;; ++count) {
    auto result = attempt();
    if (result || !result.error().temporary || count == BlockingS3Client::kAttemptsMax) {
      return result;
    }
    std::this_thread::sleep_for(BlockingS3Client::kRetryDelay * count);
  }
}

// Returns an errno, or 0.
int write_at_offset(int descriptor, std::string_view bytes, std::uint64_t& offset) {
  while (!bytes.empty()) {
    const ssize_t written =
        ::pwrite(descriptor, bytes.data(), bytes.size(), static_cast<off_t>(offset));
    if (written < 0 && errno == EINTR) continue;
    if (written < 0) return errno;
    bytes.remove_prefix(static_cast<std::size_t>(written));
    offset += static_cast<std::uint64_t>(written);
  }
  return 0;
}

}  // namespace

crdt::Result<std::unique_ptr<BlockingS3Client>> BlockingS3Client::open(const S3Config& config) {
  std::unique_ptr<BlockingS3Client> blocking(new BlockingS3Client());
  auto client = S3Client::open(blocking->io_, config);
  if (!client) return crdt::Error("cannot use S3: " + client.error().message);
  blocking->client_ = std::move(*client);
  return blocking;
}

S3Result<HttpAnswer> BlockingS3Client::call_once(const S3Object& object, const S3Query& query,
                                                 WebRequest request) {
  // libcurl 7.88 would add a default Content-Type without signing it.
  if (request.method != "GET") {
    request.headers.emplace_back("Content-Type", "application/octet-stream");
  }
  std::optional<S3Result<HttpAnswer>> outcome;
  const auto guard = boost::asio::make_work_guard(io_);
  io_.restart();
  client_->send(object, query, std::move(request),
                [&outcome](S3Result<HttpAnswer> result) { outcome = std::move(result); });
  while (!outcome) io_.run_one();
  return std::move(*outcome);
}

S3Result<HttpAnswer> BlockingS3Client::call(const S3Object& object, const S3Query& query,
                                            const WebRequest& request) {
  return with_s3_retries([&] { return call_once(object, query, request); });
}

S3Result<void> BlockingS3Client::remove(const S3Object& object, const S3Query& query) {
  WebRequest request;
  request.method = "DELETE";
  const auto result = call(object, query, request);
  if (result || result.error().status == 404) return {};
  return result.error();
}

S3Result<void> BlockingS3Client::list(const S3Object& prefix,
                                      const std::function<void(const S3Entry&)>& visit) {
  S3Query query = {{"list-type", "2"}, {"prefix", prefix.key}};
  for (int count = 0; count < kPagesMax; ++count) {
    const auto answer = call({prefix.bucket, ""}, query, {});
    if (!answer) return answer.error();
    const auto page = parse_listing(answer->body);
    if (!page) return page.error();
    for (const S3Entry& entry : page->entries) {
      if (entry.key.starts_with(prefix.key)) visit(entry);
    }
    if (page->next.empty()) return {};
    query["continuation-token"] = page->next;
  }
  return S3Failure{"too many objects have this prefix; use a longer one"};
}

S3Result<void> BlockingS3Client::download(const S3Object& object, int descriptor,
                                          const std::function<void(std::uint64_t)>& on_progress) {
  const auto result = with_s3_retries([&]() -> S3Result<HttpAnswer> {
    std::uint64_t offset = 0;
    int error = ::ftruncate(descriptor, 0) == 0 ? 0 : errno;
    WebRequest request;
    request.on_data = [&](std::string_view piece) {
      if (error == 0) error = write_at_offset(descriptor, piece, offset);
      on_progress(offset);
      return error == 0;
    };
    auto answer = call_once(object, {}, std::move(request));
    if (error == 0) return answer;
    return S3Failure{std::string("cannot write the local copy: ") + std::strerror(error)};
  });
  if (!result) return result.error();
  return {};
}

}  // namespace node
