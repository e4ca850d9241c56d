// Sends e-mail over SMTP with libcurl.
//
// libcurl blocks while an SMTP server decides about a message, also in its asynchronous interface.
// Messages are therefore sent from a few threads.
#pragma once

#include <atomic>
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>

#include "node/core/proxy.h"
#include "node/net/tls_trust.h"
#include "slack/runtime/feature/http_call.h"

namespace node {

class MailClient {
 public:
  MailClient(boost::asio::io_context& io, TlsTrust trust, Proxy proxy);
  MailClient(const MailClient&) = delete;
  MailClient& operator=(const MailClient&) = delete;
  ~MailClient();  // Abandons the messages that are under way.

  // Calls `on_result` once, on the loop's thread. REQUIRES call.mail.
  void send(slack::HttpCall call, slack::OnHttpResult on_result);

 private:
  boost::asio::io_context& io_;
  TlsTrust trust_;
  Proxy proxy_;
  std::atomic<bool> stopping_ = false;
  boost::asio::thread_pool threads_;
};

}  // namespace node
