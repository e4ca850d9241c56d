#include "node/core/request_line.h"

#include <algorithm>

#include "node/core/admin_token.h"
#include "slack/base/text/ascii.h"
#include "slack/runtime/feature/route.h"

namespace node {

std::string logged_request_line(const HttpRequest& request) {
  std::string path = request.target.substr(0, request.target.find_first_of("?&="));
  const auto is_hex = [](char a, int) { return slack::is_digit(a) || (a >= 'a' && a <= 'f'); };
  const auto secret = std::search_n(path.begin(), path.end(), kRoutingKeyChars, 0, is_hex);
  if (slack::is_delivery_path(path) && secret != path.end())
    path.replace(secret, path.end(), "...");
  return request.method + " " + path;
}

}  // namespace node
