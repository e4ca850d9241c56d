// Performs the replica's PostCalls: requests and e-mail to the servers in the configuration.
//
// Use a client only on the loop's thread. The loop must not run after the client is destroyed.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>

#include "node/core/effects.h"
#include "node/net/web_client.h"
#include "node/server/mail_client.h"
#include "node/server/mailbox_client.h"

namespace node {

class PostClient {
 public:
  using OnAnswer = std::function<void(PostAnswer answer)>;

  // `on_answer` is called once for each call, never from within call().
  PostClient(boost::asio::io_context& io, TlsTrust trust, Proxy proxy, std::size_t active_max,
             OnAnswer on_answer);

  void call(PostCall call);

 private:
  OnAnswer on_answer_;
  boost::asio::io_context& io_;
  TlsTrust trust_;
  Proxy proxy_;
  WebClient web_;
  std::optional<MailClient> mail_;  // It has threads, so it starts with the first message.
  std::optional<MailboxClient> mailbox_;
};

}  // namespace node
