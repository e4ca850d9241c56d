// Performs the replica's PostCalls: HTTP requests to addresses that the operator has configured.
//
// Use a client only on the loop's thread. The loop must not run after the client is destroyed.
#pragma once

#include <cstddef>
#include <functional>

#include "node/core/effects.h"
#include "node/net/web_client.h"

namespace node {

class PostClient {
 public:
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
