#include "slack/fake/bucket.h"

#include "slack/base/text/sha256.h"
#include "slack/fake/picture.h"

namespace slack::fake {
namespace {

std::string object_etag(const std::string& bytes) {
  return '"' + sha256_hex(bytes).substr(0, 32) + '"';
}

HttpResult s3_refusal(int status, const std::string& code) {
  return {.status = status,
          .error = "S3 returned HTTP " + std::to_string(status) + " (" + code + ")"};
}

}  // namespace

HttpResult Bucket::read(const HttpCall& call) const {
  const BucketRead& read = call.read.value();
  if (read.bucket != name) return s3_refusal(404, "NoSuchBucket");
  if (!read.list_after) {
    const auto found = objects.find(read.key);
    if (found == objects.end()) return s3_refusal(404, "NoSuchKey");
    const std::string etag = object_etag(found->second);
    if (etag == read.unless_etag) return {304};
    return {.status = 200, .body = found->second, .objects = {{read.key, etag}}};
  }
  if (!may_list) return s3_refusal(403, "AccessDenied");
  HttpResult page{200};
  for (auto next = objects.upper_bound(*read.list_after); next != objects.end(); ++next) {
    if (!next->first.starts_with(read.key)) continue;
    page.truncated = page.objects.size() == page_size;
    if (page.truncated) break;
    page.objects.push_back({next->first, object_etag(next->second)});
  }
  return page;
}

HttpResult Bucket::answer(const HttpCall& call) {
  if (!call.write) return read(call);
  if (call.write->bucket != name) return s3_refusal(404, "NoSuchBucket");
  objects[call.write->key] = call.body;
  return {.status = 200, .objects = {{call.write->key, object_etag(call.body)}}};
}

PictureOutcome Bucket::fetch_picture(const std::string& url) const {
  const std::string start = "s3://" + name + '/';
  const auto found =
      url.starts_with(start) ? objects.find(url.substr(start.size())) : objects.end();
  if (found == objects.end()) return {.error = s3_refusal(404, "NoSuchKey").error};
  return convert_picture(found->second);
}

}  // namespace slack::fake
