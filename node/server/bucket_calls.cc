#include "node/server/bucket_calls.h"

#include <string>
#include <utility>

namespace node {
namespace {

slack::HttpResult failed_bucket_read(const S3Failure& failure, std::size_t bytes_max) {
  constexpr int kNotModified = 304;
  if (failure.status == kNotModified) return {kNotModified};
  if (failure.message.ends_with(kResponseTooLong)) {
    return {.error = "it is larger than " + std::to_string(bytes_max / 1'000'000) + " MB"};
  }
  return {.status = failure.status, .error = failure.message};
}

slack::HttpResult listed_objects(const HttpAnswer& answer) {
  auto page = parse_listing(answer.body);
  if (!page) return {.error = page.error().message};
  slack::HttpResult result{.status = answer.status, .truncated = !page->next.empty()};
  for (S3Entry& entry : page->entries) {
    result.objects.push_back({std::move(entry.key), std::move(entry.etag)});
  }
  return result;
}

void read_bucket(S3Client& s3, const slack::HttpCall& call, slack::OnHttpResult done) {
  const slack::BucketRead& read = call.read.value();
  WebRequest request;
  request.response_bytes_max = call.response_bytes_max;
  if (!read.unless_etag.empty()) request.headers.emplace_back("If-None-Match", read.unless_etag);
  S3Query query;
  if (read.list_after) {
    query = {{"list-type", "2"}, {"prefix", read.key}};
    if (!read.list_after->empty()) query["start-after"] = *read.list_after;
  }
  s3.send({read.bucket, read.list_after ? "" : read.key}, query, std::move(request),
          [read, bytes_max = call.response_bytes_max,
           done = std::move(done)](S3Result<HttpAnswer> answer) {
            if (!answer) return done(failed_bucket_read(answer.error(), bytes_max));
            if (read.list_after) return done(listed_objects(*answer));
            const slack::BucketObject object{read.key, std::string(answer->header("etag"))};
            done({.status = answer->status, .body = std::move(answer->body), .objects = {object}});
          });
}

void write_bucket(S3Client& s3, const slack::HttpCall& call, slack::OnHttpResult done) {
  const slack::BucketWrite& write = call.write.value();
  WebRequest request;
  request.method = "PUT";
  request.headers = {{"Content-Type", call.content_type}, {"Cache-Control", write.cache_control}};
  request.body = call.body;
  s3.send({write.bucket, write.key}, {}, std::move(request),
          [key = write.key, done = std::move(done)](S3Result<HttpAnswer> sent) {
            const auto answer = check_stored(std::move(sent));
            if (!answer)
              return done({.status = answer.error().status, .error = answer.error().message});
            done({.status = 200, .objects = {{key, std::string(answer->header("etag"))}}});
          });
}

}  // namespace

void call_bucket(S3Client& s3, const slack::HttpCall& call, slack::OnHttpResult done) {
  (call.write ? write_bucket : read_bucket)(s3, call, std::move(done));
}

}  // namespace node
