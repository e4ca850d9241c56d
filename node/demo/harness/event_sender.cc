#include "node/demo/harness/event_sender.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "node/demo/harness/loopback_port.h"
#include "node/net/tcp.h"
#include "node/os/clock.h"
#include "slack/fake/workspace.h"

namespace node::cli {

HttpCall signed_body(std::string body, std::string_view signing_secret, std::size_t retry) {
  const auto request =
      slack::fake::SlackWorkspace(signing_secret).sign_body(std::move(body), read_clock().wall);
  HttpHeaders headers = {{"Content-Type", request.content_type()},
                         {"X-Slack-Request-Timestamp", request.timestamp},
                         {"X-Slack-Signature", request.signature}};
  if (retry > 0) headers.emplace_back("X-Slack-Retry-Num", std::to_string(retry));
  return {"POST", request.path(), std::move(headers), request.body};
}

void EventSender::set_receivers(std::vector<std::uint16_t> ports, std::string signing_secret) {
  ports_ = std::move(ports);
  signing_secret_ = std::move(signing_secret);
}

void EventSender::send(std::string body, std::size_t retry) {
  if (ports_.empty()) return;
  if (holding_) return held_.push_back({std::move(body), retry, {}});
  std::shuffle(ports_.begin(), ports_.end(), random_);
  try_next_peer({std::move(body), retry, ports_});
}

void EventSender::hold(bool holding) {
  holding_ = holding;
  for (Attempt& attempt : std::exchange(held_, {})) send(std::move(attempt.body), attempt.retry);
}

void EventSender::try_next_peer(Attempt attempt) {
  if (attempt.untried.empty()) return schedule_retry(attempt);
  HttpCall call = signed_body(attempt.body, signing_secret_, attempt.retry);
  WebRequest request{.method = call.method,
                     .url = "http://" + loopback_address(attempt.untried.back()) + call.target,
                     .headers = std::move(call.headers),
                     .body = std::move(call.body),
                     .timeout = slack::fake::kAnswerMax,
                     .repeatable = true};
  attempt.untried.pop_back();
  web_.send(std::move(request), [this, attempt](const WebResult& result) {
    if (!result) return try_next_peer(attempt);
    if (result->status != 200 && result->header("x-slack-no-retry") != "1") schedule_retry(attempt);
  });
}

void EventSender::schedule_retry(const Attempt& failed) {
  const std::size_t retry = failed.retry + 1;
  if (retry == slack::fake::kAttemptsMax) return;
  const auto timer = std::make_shared<Timer>(io_.get_executor(), slack::fake::pause_before(retry));
  timer->async_wait([this, timer, retry, body = failed.body](boost::system::error_code error) {
    if (!error) send(body, retry);
  });
}

}  // namespace node::cli
