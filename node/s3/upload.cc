#include "node/s3/upload.h"

#include <algorithm>

namespace node {

std::size_t S3Upload::part_bytes_for(std::uint64_t bytes) {
  return std::max<std::size_t>(kPartBytes, bytes / kPartsMax + 1);
}

S3Upload::~S3Upload() {
  if (!id_.empty() && s3_.remove(object_, {{"uploadId", id_}})) set_id("");
}

void S3Upload::set_id(std::string id) {
  id_ = std::move(id);
  if (options_.on_id) options_.on_id(id_);
}

S3Result<void> S3Upload::write(std::string_view bytes) {
  while (!bytes.empty()) {
    if (part_.size() == options_.part_bytes) {
      if (auto sent = send_part(); !sent) return sent;
    }
    const std::string_view piece = bytes.substr(0, options_.part_bytes - part_.size());
    part_ += piece;
    bytes.remove_prefix(piece.size());
  }
  return {};
}

S3Result<void> S3Upload::send_part() {
  if (etags_.size() == kPartsMax) return S3Failure{"the upload has too many parts"};
  WebRequest request;
  if (id_.empty()) {
    request.method = "POST";
    const auto started = s3_.call(object_, {{"uploads", ""}}, request);
    if (!started) return started.error();
    auto id = parse_upload_id(started->body);
    if (!id) return id.error();
    set_id(std::move(*id));
  }
  request.method = "PUT";
  request.body = std::exchange(part_, {});
  const S3Query query = {{"partNumber", std::to_string(etags_.size() + 1)}, {"uploadId", id_}};
  const auto stored = check_stored(s3_.call(object_, query, request));
  if (!stored) return stored.error();
  etags_.emplace_back(stored->header("etag"));
  return {};
}

WebRequest S3Upload::final_request(const char* method, std::string body) const {
  WebRequest request;
  request.method = method;
  request.body = std::move(body);
  if (options_.exclusive) request.headers.emplace_back("If-None-Match", "*");
  return request;
}

S3Result<void> S3Upload::finish() {
  if (id_.empty()) {
    const auto stored =
        check_stored(s3_.call(object_, {}, final_request("PUT", std::exchange(part_, {}))));
    if (!stored) return stored.error();
    return {};
  }
  if (auto sent = send_part(); !sent) return sent;
  const auto answer =
      s3_.call(object_, {{"uploadId", id_}}, final_request("POST", completion_body(etags_)));
  if (!answer) return answer.error();
  if (auto completed = check_completion(answer->body); !completed) return completed;
  set_id("");
  return {};
}

}  // namespace node
