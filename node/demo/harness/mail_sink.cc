#include "node/demo/harness/mail_sink.h"

#include <algorithm>
#include <boost/asio/read_until.hpp>
#include <boost/asio/write.hpp>
#include <memory>

#include "slack/base/text/ascii.h"

namespace node::cli {
namespace {

using boost::system::error_code;

constexpr std::size_t kSunkMailBytesMax = 1 << 20;

class MailDialogue : public std::enable_shared_from_this<MailDialogue> {
 public:
  MailDialogue(TcpSocket socket, const MailSink::Handler& handler)
      : socket_(std::move(socket)), handler_(handler) {}

  // Then reads the next command, or the message that the status 354 asks for.
  void reply(int status) {
    const bool reads_message = status == 354;
    error_code ignored;
    boost::asio::write(socket_, boost::asio::buffer(std::to_string(status) + " \r\n"), ignored);
    boost::asio::async_read_until(
        socket_, boost::asio::dynamic_buffer(received_, kSunkMailBytesMax),
        reads_message ? "\r\n.\r\n" : "\r\n",
        [self = shared_from_this(), reads_message](error_code error, std::size_t size) {
          if (error) return;
          const std::string text = self->received_.substr(0, size - (reads_message ? 3 : 2));
          self->received_.erase(0, size);
          self->reply(reads_message ? self->handler_(self->to_, text) : self->obey(text));
        });
  }

 private:
  int obey(const std::string& command) {
    const std::string verb = slack::to_lower(command.substr(0, 4));
    if (verb == "rcpt") to_ = command.substr(command.find('<') + 1);
    to_.resize(std::min(to_.size(), to_.find('>')));
    if (verb == "quit") return 221;
    return verb == "data" ? 354 : 250;
  }

  TcpSocket socket_;
  const MailSink::Handler& handler_;
  std::string received_;
  std::string to_;
};

}  // namespace

crdt::Result<std::string> MailSink::listen() {
  auto acceptor = listen_on(acceptor_.get_executor().context(), "127.0.0.1:0");
  if (!acceptor) return acceptor.error();
  acceptor_ = std::move(*acceptor);
  accept();
  return to_string(acceptor_.local_endpoint());
}

void MailSink::accept() {
  acceptor_.async_accept([this](error_code error, TcpSocket socket) {
    if (error == boost::asio::error::operation_aborted) return;
    if (!error) std::make_shared<MailDialogue>(std::move(socket), handler_)->reply(220);
    accept();
  });
}

}  // namespace node::cli
