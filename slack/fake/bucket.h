// An S3 bucket in memory that answers a feature's calls, as GetObject, ListObjectsV2 and PutObject
// do.
#pragma once

#include <cstddef>
#include <map>
#include <string>

#include "slack/runtime/feature/http_call.h"
#include "slack/workspace/feature/picture.h"

namespace slack::fake {

struct Bucket {
  std::string name = "personas";
  std::map<std::string, std::string> objects{};  // By key.
  std::size_t page_size = 1'000;
  bool may_list = true;

  // REQUIRES `call.read`.
  [[nodiscard]] HttpResult read(const HttpCall& call) const;
  // REQUIRES call.is_for_s3().
  [[nodiscard]] HttpResult answer(const HttpCall& call);
  // Converts the picture at an s3:// URL.
  [[nodiscard]] PictureOutcome fetch_picture(const std::string& url) const;
};

}  // namespace slack::fake
