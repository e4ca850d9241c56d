// An HTTP POST to an address that the operator has configured.
#pragma once

#include <chrono>
#include <functional>
#include <string>
#include <utility>
#include <vector>

namespace slack {

struct WebPost {
  std::string url;
  std::vector<std::pair<std::string, std::string>> headers;
  std::string body;  // JSON.

  bool operator==(const WebPost&) const = default;
};

struct WebPostResult {
  int status = 0;  // Zero if there was no response.
  std::chrono::seconds retry_after{0};
  std::string error{};  // Why there was no response.

  bool operator==(const WebPostResult&) const = default;
};

using OnPosted = std::function<void(const WebPostResult&)>;

}  // namespace slack
