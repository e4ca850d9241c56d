// Performs the replica's PostCalls: JSON requests to addresses that the operator has configured.
//
// Use a client only on the loop's thread. The loop must not run after the client is destroyed.
#pragma once

#include <chrono>
#include <cstddef>
#include <functional>

#include "node/core/effects.h"
#include "node/net/web_client.h"

namespace node {

class PostClient {
 public:
  // The shortest that the Standard Webhooks specification recommends.
  static constexpr std::chrono::seconds kTimeout{15};
  // Only the status matters. The body is discarded, and a longer one fails the request.
  static constexpr std::size_t kResponseBytesMax = 1 << 20;

  using OnAnswer = std::function<void(PostAnswer answer)>;

  // `on_answer` is called once for each call, never from within call().
  PostClient(boost::asio::io_context& io, TlsTrust trust, std::size_t active_max,
             OnAnswer on_answer);

  void call(PostCall call);

 private:
  OnAnswer on_answer_;
  WebClient web_;
};

}  // namespace node
