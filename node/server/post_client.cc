#include "node/server/post_client.h"

#include <utility>

#include "node/os/clock.h"

namespace node {

PostClient::PostClient(boost::asio::io_context& io, TlsTrust trust, std::size_t active_max,
                       OnAnswer on_answer)
    : on_answer_(std::move(on_answer)), web_(io, {std::move(trust), "", active_max}) {}

void PostClient::call(PostCall call) {
  WebRequest request;
  request.method = "POST";
  request.url = std::move(call.request.url);
  request.headers = std::move(call.request.headers);
  request.headers.emplace_back("Content-Type", kJson);
  request.body = std::move(call.request.body);
  request.timeout = kTimeout;
  request.response_bytes_max = kResponseBytesMax;
  request.bounded_stream = true;
  request.on_data = [](std::string_view) { return true; };
  request.repeatable = true;  // The caller would repeat it too, only later.
  web_.send(std::move(request), [this, id = call.call](WebResult result) {
    if (!result) return on_answer_({id, {.error = result.error().message}});
    on_answer_({id, {result->status, retry_after_of(*result, read_clock().wall)}});
  });
}

}  // namespace node
