#include "node/net/slack_client.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "crdt/base/number_in.h"
#include "node/net/host_port.h"
#include "slack/outbound/api_body.h"

namespace node {
namespace {

std::chrono::seconds retry_after_of(const HttpAnswer& answer) {
  constexpr std::int64_t kDaySeconds = 86'400;
  const auto seconds = crdt::number_in<std::int64_t>(answer.header("retry-after"));
  return std::chrono::seconds(std::clamp<std::int64_t>(seconds.value_or(0), 0, kDaySeconds));
}

}  // namespace

crdt::Result<std::unique_ptr<SlackClient>> SlackClient::open(boost::asio::io_context& io,
                                                             const Options& options,
                                                             OnAnswer on_answer) {
  const auto url = parse_api_url(options.api.url);
  if (!url) return url.error();
  if (const auto valid = check_token(options.api.token); !valid) return valid.error();
  const auto trust = url->tls ? TlsTrust::load(options.ca_file) : TlsTrust();
  if (!trust) return trust.error();
  return std::unique_ptr<SlackClient>(
      new SlackClient(io, options, *url, *trust, std::move(on_answer)));
}

SlackClient::SlackClient(boost::asio::io_context& io, const Options& options, const ApiUrl& url,
                         const TlsTrust& trust, OnAnswer on_answer)
    : base_url_((url.tls ? "https://" : "http://") + to_string(HostPort{url.host, url.port}) +
                url.path),
      token_(options.api.token),
      timeout_(options.timeout),
      on_answer_(std::move(on_answer)),
      web_(io, {trust, options.api.proxy, kConnectionsMax, kWaitingMax}) {}

void SlackClient::call(ApiCall call) {
  slack::ApiBody body = slack::api_body(call.method, call.body);
  WebRequest request;
  request.method = "POST";
  request.url = base_url_ + std::string(call.method);
  request.headers.emplace_back("Content-Type", body.content_type);
  request.bearer_token = call.token.empty() ? token_ : call.token;
  request.body = std::move(body.bytes);
  request.timeout = timeout_;
  web_.send(std::move(request), [this, id = call.call](WebResult result) {
    if (!result)
      return on_answer_({.call = id, .unsent = result.error().unsent()}, result.error().message);
    on_answer_({id, result->status, retry_after_of(*result), std::move(result->body)}, {});
  });
}

}  // namespace node
