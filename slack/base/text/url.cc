#include "slack/base/text/url.h"

#include <re2/re2.h>

#include "slack/base/text/re2_view.h"

namespace slack {

bool is_loopback_host(std::string_view host) {
  static const re2::RE2 kLoopback(
      R"(::1|(([\w-]+\.)*localhost|127(\.(25[0-5]|2[0-4]\d|1?\d?\d)){3}|\[::1\])(:\d+)?)");
  return re2::RE2::FullMatch(re2_view(host), kLoopback);
}

}  // namespace slack
