#include "node/server/post_client.h"

#include <utility>

#include "node/os/clock.h"

namespace node {

PostClient::PostClient(boost::asio::io_context& io, TlsTrust trust, Proxy proxy,
                       std::size_t active_max, OnAnswer on_answer)
    : on_answer_(std::move(on_answer)),
      io_(io),
      trust_(std::move(trust)),
      proxy_(std::move(proxy)),
      web_(io, {trust_, proxy_, active_max}) {}

void PostClient::call(PostCall call) {
  const auto send_with = [&](auto& client) {
    if (!client) client.emplace(io_, trust_, proxy_);
    client->send(std::move(call.request),
                 [this, id = call.call](const auto& result) { on_answer_({id, result}); });
  };
  if (call.request.mail) return send_with(mail_);
  if (call.request.mailbox) return send_with(mailbox_);
  WebRequest request;
  request.method = std::move(call.request.method);
  request.url = std::move(call.request.url);
  request.headers = std::move(call.request.headers);
  request.body = std::move(call.request.body);
  if (!request.body.empty())
    request.headers.emplace_back("Content-Type", call.request.content_type);
  request.timeout = call.request.timeout;
  request.response_bytes_max = call.request.response_bytes_max;
  request.repeatable = true;  // The caller would repeat it too, only later.
  web_.send(std::move(request), [this, id = call.call](WebResult result) {
    if (!result)
      return on_answer_({id, {.error = result.error().message, .unsent = result.error().unsent()}});
    on_answer_({id,
                {.status = result->status,
                 .retry_after = retry_after_of(*result, read_clock().wall),
                 .body = std::move(result->body),
                 .headers = std::move(result->headers)}});
  });
}

}  // namespace node
