// Sends IMAP commands with libcurl, over one connection that stays open. libcurl blocks at the end
// of a fetch, so the client has a thread.
#pragma once

#include <atomic>
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <memory>

#include "node/core/proxy.h"
#include "node/net/tls_trust.h"
#include "slack/runtime/feature/http_call.h"

namespace node {

class MailboxClient {
 public:
  MailboxClient(boost::asio::io_context& io, TlsTrust trust, Proxy proxy);
  MailboxClient(const MailboxClient&) = delete;
  MailboxClient& operator=(const MailboxClient&) = delete;
  ~MailboxClient();

  // Calls `on_result` once, on the loop's thread. REQUIRES call.mailbox.
  void send(slack::HttpCall call, slack::OnHttpResult on_result);

 private:
  class Connection;

  [[nodiscard]] slack::HttpResult perform(const slack::HttpCall& call);

  boost::asio::io_context& io_;
  TlsTrust trust_;
  Proxy proxy_;
  std::atomic<bool> stopping_ = false;
  std::unique_ptr<Connection> connection_;  // Only the thread uses it.
  boost::asio::thread_pool thread_{1};
};

}  // namespace node
