#include "node/migrate/api_client.h"

#include <algorithm>
#include <optional>

#include "crdt/base/parse_integer.h"
#include "node/os/clock.h"

namespace node::migrate {
namespace {

using std::chrono::seconds;

constexpr int kFailuresMax = 3;
constexpr std::chrono::minutes kLimitedMax{30};
constexpr std::chrono::minutes kOnePauseMax{5};  // The longest window of the three products.

seconds pause_after(const HttpAnswer& answer, seconds waited) {
  seconds asked = retry_after_of(answer, read_clock().wall);
  if (asked == seconds(0))
    asked = seconds(crdt::parse_integer<int>(answer.header("ratelimit-reset")).value_or(0));
  if (asked <= seconds(0)) asked = std::min(waited, seconds(60));
  return std::clamp<seconds>(asked, seconds(1), kOnePauseMax);
}

}  // namespace

WebResult ApiClient::send(const std::string& target) {
  WebRequest request;
  request.url = options_.url + target;
  request.headers = options_.headers;
  request.timeout = std::chrono::minutes(2);  // OnCall renders a year of shifts slowly.
  request.repeatable = true;
  std::optional<WebResult> result;
  web_.send(std::move(request), [&](WebResult given) { result = std::move(given); });
  io_.restart();
  while (!result && io_.run_one() > 0) continue;
  return std::move(result).value_or(WebFailure{.message = "no response"});
}

crdt::Result<HttpAnswer> ApiClient::get(const std::string& target) {
  seconds waited{0};
  for (int failures = 0;;) {
    WebResult result = send(target);
    was_answered_ |= result.has_value();
    if (result && result->status == 429 && waited < kLimitedMax) {
      const seconds pause = pause_after(*result, waited);
      options_.pause(pause, "the API's rate limit");
      waited += pause;
    } else if ((result ? result->status >= 500 : was_answered_) && failures < kFailuresMax) {
      options_.pause(seconds(1 << failures++),
                     result ? "HTTP " + std::to_string(result->status) : result.error().message);
    } else if (result) {
      return *std::move(result);
    } else {
      return crdt::Error(result.error().message);
    }
  }
}

}  // namespace node::migrate
